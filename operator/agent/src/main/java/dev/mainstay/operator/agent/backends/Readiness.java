package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.HttpResponses;

/** What a health check says about the connections that an API server has. */
enum Readiness {
  READY,

  /** It wants credentials for the check. The load balancers take it for ready. */
  UNAUTHORIZED,

  /** It shuts down and closes its connections itself, or the check has proven nothing. */
  UNKNOWN,

  FAILING;

  /** Just below the shortest time that the load balancers wait for the TLS handshake of a check. */
  private static final int HANDSHAKE_MILLIS = 1900;

  /**
   * Judges a check. Without credentials, {@code /readyz/shutdown} is forbidden, but a failing
   * {@code /readyz} lists its parts.
   *
   * <p>HAProxy answers 503 if it gets no TLS connection. If that comes early, the server has closed
   * its port to shut down, has a bad certificate, or is slower than an older configuration allows.
   * Its open connections may work in each case.
   *
   * @param answer with its head; empty text if there was none
   * @param tookMillis duration of the check
   * @param limitMillis how long the agent would have waited
   */
  static Readiness of(String answer, long tookMillis, long limitMillis) {
    if (HttpResponses.ok(answer)) {
      return READY;
    }
    if (answer.startsWith(" 401", 8)) {
      return UNAUTHORIZED;
    }
    boolean shutsDown = answer.contains("[-]shutdown ") || answer.contains("is shutting down");
    boolean gaveUpEarly =
        (answer.isEmpty() || answer.startsWith(" 503", 8))
            && tookMillis < Math.min(limitMillis, HANDSHAKE_MILLIS);
    return shutsDown || gaveUpEarly || answer.startsWith(" 403", 8) ? UNKNOWN : FAILING;
  }
}
