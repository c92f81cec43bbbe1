package dev.mainstay.operator.runtime.jvm;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.function.BooleanSupplier;

/**
 * Removes garbage from the old part of the heap. The serial collector looks there only when the
 * heap has reached its limit, so without this it would grow to 96 MiB, although 12 are in use.
 */
public final class Heap {
  /** The start of the process leaves most garbage, so the first looks follow each other soon. */
  private static final long FIRST_PAUSE_MILLIS = 4000;

  private static final long LONGEST_PAUSE_MILLIS = 60_000;

  /** The round that ends the first minute. */
  private static final int FIRST_FORCED_ROUND = 4;

  /** Objects may also become garbage while the heap does not grow. */
  private static final int ROUNDS_PER_FORCED_ROUND = 32;

  private static final long SMALL = 1 << 20;

  /** An address that never calms down must not make the heap grow to its limit. */
  private static final int MOST_ROUNDS_LEFT_OUT = 10;

  private final BooleanSupplier calm;

  private int rounds;
  private int leftOut;

  /** Bytes that were left after the last collection. */
  private long alive;

  /**
   * Creates it.
   *
   * @param calm whether the probes may stand still for a moment, because no outage is being
   *     measured
   */
  public Heap(BooleanSupplier calm) {
    this.calm = calm;
  }

  /** Runs until the thread is interrupted. */
  public void watch() {
    try {
      for (long pause = FIRST_PAUSE_MILLIS;
          true;
          pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
        Thread.sleep(pause);
        if (mayCollect()) {
          round();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Asked once before each round. */
  boolean mayCollect() {
    boolean may = calm.getAsBoolean() || leftOut == MOST_ROUNDS_LEFT_OUT;
    leftOut = may ? 0 : leftOut + 1;
    return may;
  }

  private void round() {
    rounds++;
    if (rounds % ROUNDS_PER_FORCED_ROUND == FIRST_FORCED_ROUND || isWorthIt(used(), alive)) {
      System.gc();
      alive = used();
    }
  }

  private static long used() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .filter(MemoryPoolMXBean::isUsageThresholdSupported) // only the old part has one
        .mapToLong(pool -> pool.getUsage().getUsed())
        .sum();
  }

  /**
   * Whether a collection would free much. It stops the process for 30 to 100 ms.
   *
   * @param alive what was left after the last collection; 0 if there was none
   */
  static boolean isWorthIt(long used, long alive) {
    return used > alive + alive / 8 + SMALL;
  }
}
