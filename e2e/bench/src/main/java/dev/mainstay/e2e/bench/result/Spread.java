package dev.mainstay.e2e.bench.result;

import java.util.Collection;

/** Minimum, median, 99th percentile and maximum of measured values, see {@link Percentile}. */
public record Spread(long min, long median, long p99, long slowest) {
  /** {@code values}: at least one, in any order. */
  public static Spread of(Collection<Long> values) {
    return new Spread(
        Percentile.of(values, 0),
        Percentile.of(values, 50),
        Percentile.of(values, 99),
        Percentile.of(values, 100));
  }
}
