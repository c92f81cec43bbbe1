package dev.mainstay.operator.etcd.backup;

import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reads the times in a status, which somebody may have edited. */
final class Times {
  /** The clocks of two nodes may differ by this much. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private Times() {}

  /** A time that is missing, damaged or in the future counts as long ago, so that work goes on. */
  static Instant past(@Nullable String text, Instant now) {
    return Timestamps.parse(text).filter(t -> !t.isAfter(now.plus(SKEW))).orElse(Instant.EPOCH);
  }

  static boolean passed(@Nullable String since, Duration time, Instant now) {
    return !past(since, now).plus(time).isAfter(now);
  }
}
