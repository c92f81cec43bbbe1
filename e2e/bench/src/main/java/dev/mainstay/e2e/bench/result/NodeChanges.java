package dev.mainstay.e2e.bench.result;

import java.util.List;

/**
 * What new nodes cost in one run. The JSON file has the same fields.
 *
 * @param join of a fourth node
 * @param replacement of all three nodes; it begins with that join, and includes its figures
 */
public record NodeChanges(Cost join, Cost replacement) {
  /**
   * The figures of one change.
   *
   * @param standbyMillis for each new node, the time from its being Ready until it stood by
   * @param ended how many open connections ended
   * @param failed how many of the writes failed
   */
  public record Cost(List<Long> standbyMillis, int ended, int failed, int writes) {
    public Cost {
      standbyMillis = List.copyOf(standbyMillis);
    }
  }
}
