package dev.mainstay.e2e.clients;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;

/**
 * A time in which a client did not work.
 *
 * @param over false if the client still did not work at the end, so that the real gap is longer
 */
public record Gap(long millis, boolean over) implements Comparable<Gap> {
  /** A client that works has several successes in this time. */
  static final Duration RECENT = Duration.ofSeconds(1);

  private static final Comparator<Gap> ORDER =
      Comparator.comparing((Gap gap) -> !gap.over).thenComparingLong(Gap::millis);

  /**
   * Returns the longest time without a success that ends after the fault. It begins with the last
   * success before the fault, or with the fault if there was none.
   *
   * @param successes times of events or of answered requests, in any order
   * @param end of the observation
   */
  static Gap longest(Collection<Instant> successes, Instant fault, Instant end) {
    Instant last =
        successes.stream().filter(fault::isAfter).max(Comparator.naturalOrder()).orElse(fault);
    long longest = 0;
    boolean any = false;
    for (Instant success : successes.stream().sorted().toList()) {
      if (!success.isBefore(fault) && !success.isAfter(end)) {
        longest = Math.max(longest, Duration.between(last, success).toMillis());
        last = success;
        any = true;
      }
    }
    Duration open = Duration.between(last, end);
    return any && open.compareTo(RECENT) <= 0
        ? new Gap(longest, true)
        : new Gap(Math.max(longest, open.toMillis()), false);
  }

  /** A gap that is not over is longer than all that are. */
  @Override
  public int compareTo(Gap other) {
    return ORDER.compare(this, other);
  }

  /** Returns for example "830 ms" or "over 60000 ms". */
  public String text() {
    return (over ? "" : "over ") + millis + " ms";
  }
}
