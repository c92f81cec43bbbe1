package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.HttpResponses;

/** What a health check says about the connections that an API server has. */
enum Readiness {
  READY,

  /** It finishes the requests that it has, and then closes their connections itself. */
  SHUTTING_DOWN,

  /** It refuses the check, so it may be ready. */
  UNKNOWN,

  FAILING;

  /**
   * Judges a check. Without credentials, {@code /readyz/shutdown} is forbidden, but a failing
   * {@code /readyz} lists its parts.
   *
   * @param answer with its head; empty text if there was none
   * @param refused whether the server's port refuses connections. A server closes its port when it
   *     begins to shut down, and a server that has crashed has no connections
   */
  static Readiness of(String answer, boolean refused) {
    if (HttpResponses.ok(answer)) {
      return READY;
    }
    if (refused || answer.contains("[-]shutdown ") || answer.contains("is shutting down")) {
      return SHUTTING_DOWN;
    }
    return answer.startsWith(" 401", 8) || answer.startsWith(" 403", 8) ? UNKNOWN : FAILING;
  }
}
