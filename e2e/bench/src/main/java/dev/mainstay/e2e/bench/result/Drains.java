package dev.mainstay.e2e.bench.result;

/**
 * What the drains of one run did. The JSON file has the same fields.
 *
 * @param ended how many ended while no node was uncordoned
 * @param warned whether a Warning Event said why a drain waits
 * @param heldAddress whether the node had the virtual IP before its drain
 * @param millis length of the drain
 * @param failed of the writes that were sent during the drain
 */
public record Drains(int ended, boolean warned, boolean heldAddress, long millis, int failed) {
  /** For a run that only shows whether drains wait. */
  public static Drains counted(int ended, boolean warned) {
    return new Drains(ended, warned, false, 0, 0);
  }

  /** For one drain under load. */
  public static Drains timed(boolean heldAddress, long millis, int failed) {
    return new Drains(1, false, heldAddress, millis, failed);
  }
}
