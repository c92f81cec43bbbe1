package dev.mainstay.operator.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;

/**
 * Removes garbage from the old part of the heap. The serial collector looks there only when the
 * heap has reached its limit, so without this it would grow to 96 MiB, although 12 are in use.
 */
final class Heap {
  /** The start of the process leaves most garbage, so the first looks follow each other soon. */
  private static final long FIRST_PAUSE_MILLIS = 4000;

  private static final long LONGEST_PAUSE_MILLIS = 60_000;

  /** Later, only a roll-out leaves much that is not needed any more. */
  private static final int ROUNDS_PER_CLEARANCE = 32;

  private static final long SMALL = 1 << 20;

  private Heap() {}

  /**
   * Runs until the thread is interrupted.
   *
   * @param clear drops what can be made again, which takes a tenth of a second of CPU time
   */
  static void watch(Runnable clear) {
    try {
      long pause = FIRST_PAUSE_MILLIS;
      for (int round = 1; true; round++) {
        Thread.sleep(pause);
        pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        // After rounds 1, 2, 4, 8 and so on, and then at an even pace.
        if (Integer.bitCount(round) == 1 || round % ROUNDS_PER_CLEARANCE == 0) {
          clear.run();
          System.gc();
        } else if (ManagementFactory.getMemoryPoolMXBeans().stream()
            .anyMatch(Heap::isFullOfGarbage)) {
          System.gc();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isFullOfGarbage(MemoryPoolMXBean pool) {
    MemoryUsage alive = pool.getCollectionUsage();
    return pool.getType() == MemoryType.HEAP
        && pool.isUsageThresholdSupported() // only the old part has one
        && alive != null
        && isWorthIt(pool.getUsage().getUsed(), alive.getUsed());
  }

  /**
   * Whether a collection would free much. It stops the process for some 30 ms.
   *
   * @param alive what was left after the last collection; 0 if there was none
   */
  static boolean isWorthIt(long used, long alive) {
    return used > alive + alive / 8 + SMALL;
  }
}
