package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.node.Machine;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * Ends the connections to one API server when its node is dead. The health checks would need many
 * seconds, because they must not mistake a busy API server for a dead one. For one thread at a
 * time.
 */
final class DeadNodeWatch {
  /** Time for one handshake before the next one starts. It is not given up. */
  private static final int STEP_MILLIS = 75;

  /** The last handshake starts after 1.125 s, so one second of packet loss ends nothing. */
  private static final int HANDSHAKES = 16;

  private final Machine machine;
  private final Backend backend;
  private final Network network;
  private final LoadBalancers loadBalancers;
  private final Supplier<BackendStates> states;
  private boolean ended;

  DeadNodeWatch(
      Machine machine,
      Backend backend,
      Network network,
      LoadBalancers loadBalancers,
      Supplier<BackendStates> states) {
    this.machine = machine;
    this.backend = backend;
    this.network = network;
    this.loadBalancers = loadBalancers;
    this.states = states;
  }

  /**
   * Whether the node answers at once. An API server logs each connection without TLS, so this uses
   * the load balancers' port.
   */
  boolean answers() throws IOException {
    var answerPort = backend.host().socket(machine.slot().answerPort());
    boolean answers = network.handshake(answerPort, STEP_MILLIS) != Handshakes.Result.SILENT;
    ended &= !answers;
    return answers;
  }

  /**
   * Probes for as long as the node is silent. The verdict rests on the port that the connections
   * use, whatever a firewall does to others.
   *
   * @param markedDown called when the server gets no new connections any more
   */
  void investigate(Runnable markedDown) throws IOException {
    try (Handshakes handshakes = network.handshakes()) {
      handshakes.start(backend.host().socket(backend.port()));
      if (isAnswered(handshakes)) {
        ended = false;
      } else if (!ended && isAnotherUp()) {
        confirm(handshakes, markedDown);
      }
    }
  }

  private void confirm(Handshakes handshakes, Runnable markedDown) throws IOException {
    // This costs no connection. Those that are being opened go to another server in the meantime.
    boolean wasUp = states.get().isUp(backend);
    loadBalancers.markDown(backend);
    markedDown.run();
    for (int i = 1; i < HANDSHAKES; i++) {
      handshakes.start(backend.host().socket(backend.port()));
      if (isAnswered(handshakes)) {
        if (wasUp) {
          loadBalancers.markUp(backend);
        }
        return;
      }
    }
    if (isAnotherUp()) {
      ended = true;
      machine.log(
          "node %s does not answer: closing the connections to its API server"
              .formatted(backend.name()));
      loadBalancers.endConnections(backend);
    }
  }

  private boolean isAnotherUp() {
    return !states.get().othersUp(backend).isEmpty();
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
