package dev.mainstay.operator.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;

/**
 * Removes garbage from the old part of the heap. The serial collector looks there only when the
 * heap has reached its limit, so without this it would grow to 96 MiB, although 12 are in use.
 */
final class Heap {
  /** The start of the process leaves most garbage, so the first looks follow each other soon. */
  private static final long FIRST_PAUSE_MILLIS = 4000;

  private static final long LONGEST_PAUSE_MILLIS = 60_000;

  /** The round that ends the first minute. */
  private static final int FIRST_CLEARANCE = 4;

  /** Objects may also become garbage while the heap does not grow. */
  private static final int ROUNDS_PER_CLEARANCE = 32;

  private static final long SMALL = 1 << 20;

  private Heap() {}

  /**
   * Runs until the thread is interrupted.
   *
   * @param clear drops what can be made again, which takes up to a second of CPU time
   */
  static void watch(Runnable clear) {
    try {
      long pause = FIRST_PAUSE_MILLIS;
      long alive = 0;
      long cleared = 0;
      for (int round = 1; true; round++) {
        Thread.sleep(pause);
        pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        // One collection in a round at most, because the probes stand still meanwhile.
        // If so much more is alive, a roll-out has probably filled the caches.
        if (isWorthIt(alive, cleared) || round % ROUNDS_PER_CLEARANCE == FIRST_CLEARANCE) {
          clear.run();
          cleared = collect();
          alive = cleared;
        } else if (isWorthIt(used(), alive)) {
          alive = collect();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns what is left. */
  private static long collect() {
    System.gc();
    return used();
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
