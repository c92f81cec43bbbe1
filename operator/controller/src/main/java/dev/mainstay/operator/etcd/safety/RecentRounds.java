package dev.mainstay.operator.etcd.safety;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The rounds of the last 30 seconds. A node is called safe only on what held in all of them, so a
 * member in a crash loop never counts. Immutable.
 *
 * @param rounds oldest first
 */
record RecentRounds(List<Sample> rounds) {
  static final Duration PERIOD = Duration.ofSeconds(30);
  static final RecentRounds NONE = new RecentRounds(List.of());

  RecentRounds {
    rounds = List.copyOf(rounds);
  }

  /** {@code nanos}: when the round began, on a monotonic counter. */
  record Sample(long nanos, Evidence evidence) {
    Duration until(Sample later) {
      return Duration.ofNanos(later.nanos - nanos);
    }
  }

  /**
   * Adds a round, unless it is known. After a pause of more than {@code longestGap}, the period
   * begins again.
   */
  RecentRounds with(long nanos, Supplier<Evidence> evidence, Duration longestGap) {
    if (!rounds.isEmpty() && nanos - rounds.getLast().nanos <= 0) {
      return this;
    }
    var now = new Sample(nanos, evidence.get());
    boolean gap = !rounds.isEmpty() && rounds.getLast().until(now).compareTo(longestGap) > 0;
    List<Sample> all = new ArrayList<>(gap ? List.of() : rounds);
    all.add(now);
    while (all.size() > 1 && all.get(1).until(now).compareTo(PERIOD) >= 0) {
      all.removeFirst();
    }
    return new RecentRounds(all);
  }

  /** What all rounds proved; nothing if they do not cover the whole period. */
  Evidence steady() {
    return rounds.isEmpty() || rounds.getFirst().until(rounds.getLast()).compareTo(PERIOD) < 0
        ? Evidence.NONE
        : rounds.stream().map(Sample::evidence).distinct().reduce(Evidence::and).orElseThrow();
  }
}
