package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import java.io.IOException;

/**
 * Finds out whether the node of one API server answers. The health checks would need many seconds,
 * because they must not mistake a busy API server for a dead one. For one thread at a time.
 */
record DeadNodeWatch(
    EndpointAgentContext machine, Backend backend, Network network, ApiServers servers) {
  /** Time for one handshake before the next one starts. It is not given up. */
  private static final int STEP_MILLIS = 75;

  /**
   * Whether the node answers at once. An API server logs each connection without TLS, so this uses
   * the load balancers' port. Silence there is no evidence.
   */
  boolean answers() throws IOException {
    var answerPort = backend.host().socket(machine.slot().answerPort());
    boolean answers = network.handshake(answerPort, STEP_MILLIS) != Handshakes.Result.SILENT;
    if (answers) {
      var _ = servers.probed(backend, true);
    }
    return answers;
  }

  /**
   * Probes for as long as more silence could change the verdict. It uses the port of the
   * connections, whatever a firewall does to others.
   *
   * @param decided called when the first silence has had its effect
   */
  void investigate(Runnable decided) throws IOException {
    try (Handshakes handshakes = network.handshakes()) {
      int unanswered;
      do {
        handshakes.start(backend.host().socket(backend.port()));
        unanswered = servers.probed(backend, isAnswered(handshakes));
        decided.run();
      } while (unanswered > 0
          && unanswered < ServerPolicy.OWN_LINK_HANDSHAKES
          && !servers.isClosed(backend));
    }
  }

  /** Takes a whole step if nobody answers, also when a router says so at once. */
  private boolean isAnswered(Handshakes handshakes) throws IOException {
    long end = machine.time().millis() + STEP_MILLIS;
    for (long left = STEP_MILLIS; left > 0; left = end - machine.time().millis()) {
      if (handshakes.await(left) != Handshakes.Result.SILENT) {
        return true;
      }
    }
    return false;
  }
}
