package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.Histogram;
import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * How long the recent syncs of one member's log took.
 *
 * @param readings pages of the member, oldest first
 */
record Syncs(List<Reading> readings) {
  static final Syncs NONE = new Syncs(List.of());
  private static final Latency FSYNC = new Latency(Latency.Kind.WAL_FSYNC, 0);
  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final int ENOUGH = 5;

  /** A quick leader's page is read every 30 s. */
  private static final Duration TOO_OLD = Duration.ofSeconds(45);

  Syncs {
    readings = List.copyOf(readings);
  }

  /** Keeps the shortest period that has enough syncs. */
  Syncs next(@Nullable Reading page, Instant now) {
    List<Reading> all = new ArrayList<>(readings);
    // A page is from the future if the clock was set back.
    all.removeIf(
        old ->
            old.at().isAfter(now) || MemberTrack.heldFor(old.at(), now, TOO_OLD.multipliedBy(2)));
    if (page != null
        && page.page().histograms().containsKey(FSYNC)
        && (all.isEmpty() || page.at().isAfter(all.getLast().at()))) {
      all.add(page);
    }
    while (all.size() > 2 && median(all.get(1), all.getLast()).isPresent()) {
      all.removeFirst();
    }
    return new Syncs(all);
  }

  /** In milliseconds, as exact as the buckets of etcd's histogram; empty if it is not known. */
  OptionalDouble median(Instant now) {
    return readings.isEmpty() || MemberTrack.heldFor(readings.getLast().at(), now, TOO_OLD)
        ? OptionalDouble.empty()
        : median(readings.getFirst(), readings.getLast());
  }

  private static OptionalDouble median(Reading from, Reading to) {
    Histogram added = histogram(to).since(histogram(from));
    return added.total() >= ENOUGH && MemberTrack.heldFor(from.at(), to.at(), PERIOD)
        ? added.quantile(0.5).stream().map(seconds -> seconds * 1000).findFirst()
        : OptionalDouble.empty();
  }

  private static Histogram histogram(Reading reading) {
    return Objects.requireNonNull(reading.page().histograms().get(FSYNC));
  }
}
