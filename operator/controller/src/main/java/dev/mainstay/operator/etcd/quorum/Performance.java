package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.Histogram;
import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.client.MemberMetrics.Traffic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
   * @param earlier the traffic on the page before {@code last}; null after the first page
   */
  public record Measured(
      MemberMetrics last, Instant at, Map<Latency, Pace> paces, @Nullable Traffic earlier) {
    public Measured {
      paces = Map.copyOf(paces);
    }

    private Measured next(MemberMetrics page, Set<Long> answering, Instant now) {
      Map<Latency, Pace> next = new HashMap<>();
      page.histograms()
          .forEach(
              (latency, counts) -> {
                Histogram before = last.histograms().get(latency);
                if (before != null) {
                  Pace pace = paces.getOrDefault(latency, Pace.NONE);
                  Histogram added = counts.since(before);
                  Duration limit = Rules.slow(latency.kind());
                  next.put(
                      latency,
                      latency.kind() == Latency.Kind.PEER_ROUND_TRIP
                          ? pace.afterRoundTrips(added, answering.contains(latency.peer()), limit)
                          : pace.afterWrites(added, limit));
                }
              });
      return new Measured(page, now, next, last.traffic());
    }
  }

  /**
   * Adds the pages that have arrived since the last call, oldest first. {@code answering}: ids of
   * the members that answer now.
   */
  public static Performance next(
      Performance before, Collection<MemberMetrics> pages, Set<Long> answering, Instant now) {
    Map<Long, Measured> members = new HashMap<>(before.members);
    for (MemberMetrics page : pages) {
      members.compute(
          page.memberId(),
          (id, known) ->
              known == null
                  ? new Measured(page, now, Map.of(), null)
                  : known.next(page, answering, now));
    }
    members.values().removeIf(m -> MemberTrack.heldFor(m.at(), now, Rules.MEASUREMENT_STALE));
    return new Performance(members, Map.of());
  }

  /** The last page of a member, with its quota and its peers. It is at most two minutes old. */
  public Optional<MemberMetrics> page(long member) {
    return Optional.ofNullable(members.get(member)).map(Measured::last);
  }

  /** Whether the last measured pages show that any member is connected with this one. */
  public boolean connected(long member, long leader) {
    return members.values().stream().anyMatch(m -> connected(m.last(), member, leader));
  }

  /**
   * Whether this page, the last measured one or a newer one, shows a connection with the peer.
   *
   * <p>A member that has joined a cluster counts a peer twice, and takes only one of them back when
   * the peer is lost (rafthttp/remote.go). Until it restarts, it calls that peer active. So an
   * active peer must also have sent something since the measurement before the last. Only the
   * leader is sure to hear from a member that works, so this holds only while its page is read.
   */
  public boolean connected(MemberMetrics page, long peer, long leader) {
    Traffic earlier = earlier(page.memberId());
    boolean silent =
        recent.containsKey(leader)
            && earlier(leader) != null
            && earlier != null
            && Objects.equals(earlier.received().get(peer), page.traffic().received().get(peer));
    return page.activePeers().contains(peer) && !silent;
  }

  private @Nullable Traffic earlier(long member) {
    Measured measured = members.get(member);
    return measured == null ? null : measured.earlier();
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
   * @param seconds the value of the last measurement that is compared with the limit
   * @param over for each recent measurement whether it was over the limit, oldest first
   * @param slow whether the latency counts as slow; this changes only after most recent
   *     measurements agree
   */
  record Pace(OptionalDouble p99, double seconds, List<Boolean> over, boolean slow) {
    static final Pace NONE = new Pace(OptionalDouble.empty(), 0, List.of(), false);

    Pace {
      over = List.copyOf(over);
    }

    /** Adds a measurement. An empty one counts as fast, because nobody had to wait. */
    Pace afterWrites(Histogram added, Duration limit) {
      OptionalDouble now = added.quantile(0.99);
      return next(now, now.orElse(0), limit);
    }

    /**
     * Adds a measurement of round trips. etcd does not count single ones, but every 30 s the moving
     * averages of two probers (rafthttp/probing_status.go). Three things in them are not the
     * network:
     *
     * <ul>
     *   <li>While the peer is away, the last averages are repeated.
     *   <li>One prober opens a TLS connection each time, which is slow on a busy node. A slow
     *       network delays both, so the faster one counts.
     *   <li>A probe that waited for the peer's return counts with the whole outage. The average
     *       then falls for minutes, by at least one bucket in 30 s. So a value that falls proves
     *       nothing.
     * </ul>
     */
    Pace afterRoundTrips(Histogram added, boolean peerAnswers, Duration limit) {
      if (!peerAnswers) {
        return next(OptionalDouble.empty(), 0, limit);
      }
      OptionalDouble now = added.quantile(0.99);
      double faster = added.smallest().orElse(0);
      return exceeds(faster, limit) && faster < seconds
          ? new Pace(now, faster, over, slow)
          : next(now, faster, limit);
    }

    private static boolean exceeds(double value, Duration limit) {
      return value * 1000 > limit.toMillis();
    }

    private Pace next(OptionalDouble now, double value, Duration limit) {
      List<Boolean> all = new ArrayList<>(over);
      all.add(exceeds(value, limit));
      List<Boolean> last = all.subList(Math.max(0, all.size() - Rules.MEASUREMENTS), all.size());
      long count = last.stream().filter(o -> o).count();
      return new Pace(
          now,
          value,
          last,
          slow ? count > Rules.STRAY_MEASUREMENTS : count >= Rules.SLOW_MEASUREMENTS);
    }
  }
}
