package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.Histogram;
import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.client.MemberMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * How fast the disks and the network of the members are, according to their own metrics. The
 * metrics are counters, so two pages are needed for a measurement. Immutable.
 *
 * @param members by unsigned id; members whose metrics were read recently
 * @param recent by unsigned id, the newest page of a member if it is only seconds old
 */
public record Performance(Map<Long, Measured> members, Map<Long, Reading> recent) {
  /** Before the first page was read. */
  public static final Performance NONE = new Performance(Map.of(), Map.of());

  public Performance {
    members = Map.copyOf(members);
    recent = Map.copyOf(recent);
  }

  /** A page, with the time of the round that asked for it. */
  public record Reading(MemberMetrics page, Instant at) {}

  /** A copy with these recent pages. */
  public Performance with(Map<Long, Reading> pages) {
    return new Performance(members, pages);
  }

  /**
   * The last page of one member, and the results of all pages.
   *
   * @param paces empty after the first page
   */
  public record Measured(MemberMetrics last, Instant at, Map<Latency, Pace> paces) {
    public Measured {
      paces = Map.copyOf(paces);
    }

    private Measured next(MemberMetrics page, Instant now) {
      Map<Latency, Pace> next = new HashMap<>();
      page.histograms()
          .forEach(
              (latency, counts) -> {
                Histogram before = last.histograms().get(latency);
                if (before != null) {
                  next.put(
                      latency,
                      paces
                          .getOrDefault(latency, Pace.NONE)
                          .next(counts.since(before).quantile(0.99), Rules.slow(latency.kind())));
                }
              });
      return new Measured(page, now, next);
    }
  }

  /** Adds the pages that have arrived since the last call, oldest first. */
  public static Performance next(Performance before, Collection<MemberMetrics> pages, Instant now) {
    Map<Long, Measured> members = new HashMap<>(before.members);
    for (MemberMetrics page : pages) {
      members.compute(
          page.memberId(),
          (id, known) -> known == null ? new Measured(page, now, Map.of()) : known.next(page, now));
    }
    members.values().removeIf(m -> MemberTrack.heldFor(m.at(), now, Rules.MEASUREMENT_STALE));
    return new Performance(members, Map.of());
  }

  /** The last page of a member, with its quota and its peers. It is at most two minutes old. */
  public Optional<MemberMetrics> page(long member) {
    return Optional.ofNullable(members.get(member)).map(Measured::last);
  }

  /** Whether any member says that it is connected with this one. */
  public boolean connected(long member) {
    return members.values().stream().anyMatch(m -> m.last().activePeers().contains(member));
  }

  public boolean measured(long member) {
    return !paces(member).isEmpty();
  }

  /**
   * The 99th percentile of the last measurement in seconds. For round trips it is that of the
   * slowest connection. Empty if nothing was measured.
   */
  public OptionalDouble p99(long member, Latency.Kind kind) {
    return of(member, kind)
        .map(e -> e.getValue().p99())
        .flatMapToDouble(OptionalDouble::stream)
        .max();
  }

  /** The latencies of this kind that are slow at a member, ascending by the other member's id. */
  public List<Latency> slow(long member, Latency.Kind kind) {
    return of(member, kind)
        .filter(e -> e.getValue().slow())
        .map(Map.Entry::getKey)
        .sorted(Comparator.comparing(Latency::peer, Long::compareUnsigned))
        .toList();
  }

  /**
   * All slow latencies by member. The result is equal as long as only the measured numbers change.
   */
  public Map<Long, List<Latency>> verdicts() {
    Map<Long, List<Latency>> verdicts = new HashMap<>();
    for (Long member : members.keySet()) {
      if (measured(member)) {
        verdicts.put(
            member,
            Stream.of(Latency.Kind.values()).flatMap(k -> slow(member, k).stream()).toList());
      }
    }
    return Map.copyOf(verdicts);
  }

  private Stream<Map.Entry<Latency, Pace>> of(long member, Latency.Kind kind) {
    return paces(member).entrySet().stream().filter(e -> e.getKey().kind() == kind);
  }

  private Map<Latency, Pace> paces(long member) {
    Measured measured = members.get(member);
    return measured == null ? Map.of() : measured.paces();
  }

  /**
   * The recent measurements of one latency.
   *
   * @param p99 99th percentile of the last measurement in seconds; empty if nothing was measured
   * @param over for each recent measurement whether it was over the limit, oldest first
   * @param slow whether the latency counts as slow; this changes only after most recent
   *     measurements agree
   */
  record Pace(OptionalDouble p99, List<Boolean> over, boolean slow) {
    static final Pace NONE = new Pace(OptionalDouble.empty(), List.of(), false);

    Pace {
      over = List.copyOf(over);
    }

    /** Adds a measurement. An empty one counts as fast, because nobody had to wait. */
    Pace next(OptionalDouble now, Duration limit) {
      List<Boolean> all = new ArrayList<>(over);
      all.add(now.orElse(0) * 1000 > limit.toMillis());
      List<Boolean> last = all.subList(Math.max(0, all.size() - Rules.MEASUREMENTS), all.size());
      long count = last.stream().filter(o -> o).count();
      return new Pace(
          now, last, slow ? count > Rules.STRAY_MEASUREMENTS : count >= Rules.SLOW_MEASUREMENTS);
    }
  }
}
