package dev.mainstay.operator.etcd.client;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A histogram in the form of Prometheus.
 *
 * @param counts by upper bound in seconds, how many values were not greater; the last bound is
 *     infinite
 */
public record Histogram(SortedMap<Double, Long> counts) {
  public Histogram {
    counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
  }

  /** Whether the last bucket exists. Without it the total is not known. */
  boolean complete() {
    return counts.containsKey(Double.POSITIVE_INFINITY);
  }

  /** How many values were counted. */
  public long total() {
    return counts.getOrDefault(Double.POSITIVE_INFINITY, 0L);
  }

  /**
   * The values that were counted after {@code earlier}. If the counters were reset in between,
   * these are all values.
   */
  public Histogram since(Histogram earlier) {
    if (!continues(earlier)) {
      return this;
    }
    SortedMap<Double, Long> difference = new TreeMap<>();
    counts.forEach((bound, count) -> difference.put(bound, count - count(earlier, bound)));
    return new Histogram(difference);
  }

  /**
   * The quantile {@code q} (0 to 1) in seconds; empty if nothing was counted. The value is
   * interpolated within its bucket. In the last bucket the result is the last finite bound.
   *
   * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/functions/">Prometheus,
   *     histogram_quantile</a>
   */
  public OptionalDouble quantile(double q) {
    long total = total();
    if (total <= 0) {
      return OptionalDouble.empty();
    }
    double rank = q * total;
    double lower = 0;
    long below = 0;
    for (Map.Entry<Double, Long> bucket : counts.entrySet()) {
      double upper = bucket.getKey();
      long count = bucket.getValue();
      if (Double.isInfinite(upper)) {
        break;
      }
      if (count >= rank && count > below) {
        return OptionalDouble.of(lower + (upper - lower) * (rank - below) / (count - below));
      }
      lower = upper;
      below = Math.max(below, count);
    }
    return lower == 0 ? OptionalDouble.empty() : OptionalDouble.of(lower);
  }

  /**
   * The upper bound of the bucket with the smallest value. It may be infinite; empty if nothing was
   * counted.
   */
  public OptionalDouble smallest() {
    return counts.entrySet().stream()
        .filter(bucket -> bucket.getValue() > 0)
        .mapToDouble(Map.Entry::getKey)
        .findFirst();
  }

  /** Whether the counters were not reset. A counter never decreases while its process runs. */
  private boolean continues(Histogram earlier) {
    return counts.keySet().equals(earlier.counts.keySet())
        && counts.entrySet().stream().allMatch(e -> e.getValue() >= count(earlier, e.getKey()));
  }

  private static long count(Histogram histogram, double bound) {
    return histogram.counts.getOrDefault(bound, 0L);
  }
}
