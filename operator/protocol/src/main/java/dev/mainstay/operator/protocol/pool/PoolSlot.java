package dev.mainstay.operator.protocol.pool;

/**
 * What keeps the pools on one node apart.
 *
 * @param number 0 to {@link #COUNT} - 1
 */
public record PoolSlot(int number) {
  public static final int COUNT = 8;

  /** Between the replicas' pages and the slots of the endpoints. */
  private static final int LOWEST_PORT = 9431;

  public PoolSlot {
    if (number < 0 || number >= COUNT) {
      throw new IllegalArgumentException("not a pool slot: " + number);
    }
  }

  /** Of the agent's pages. */
  public int statusPort() {
    return LOWEST_PORT + number;
  }

  /** End of the label of each address, by which leftovers are found. */
  public String label() {
    return ":mp" + number;
  }
}
