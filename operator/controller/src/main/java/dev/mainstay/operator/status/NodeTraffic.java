package dev.mainstay.operator.status;

import java.util.List;

/**
 * Takes the clients away from a node that is being drained: its API server leaves the load
 * balancers, and its virtual IPs move. Implementations neither block nor throw, and are safe for
 * concurrent use.
 */
public interface NodeTraffic {
  /** How far the traffic has left the node with the permit. Only the leading replica knows. */
  Progress progress(String node);

  /**
   * The state of all endpoints together, in whole sentences without numbers that change.
   *
   * @param waiting what has not left the node yet, and why
   * @param skipped warnings about steps that can never work, and do not hold the drain
   */
  record Progress(List<String> waiting, List<String> skipped) {
    public static final Progress LEFT = new Progress(List.of(), List.of());

    public Progress {
      waiting = List.copyOf(waiting);
      skipped = List.copyOf(skipped);
    }

    public boolean hasLeft() {
      return waiting.isEmpty();
    }
  }
}
