package dev.mainstay.operator.etcd.quorum;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The links that were interrupted, and have not carried all heartbeats since. etcd keeps its
 * connections during a network partition, so afterwards each waits for TCP's next retransmission. A
 * member already answers reads when only those with the leader work again.
 *
 * @param unconfirmed those between followers that work, and whose metrics can confirm them
 */
public record InterruptedLinks(Set<Link> all, Set<Link> unconfirmed) {
  static final InterruptedLinks NONE = new InterruptedLinks(Set.of(), Set.of());

  /** TCP waits about as long as the interruption lasted, so a shorter one does not matter. */
  private static final Duration SHORTEST = Duration.ofSeconds(5);

  /** Linux retransmits after two minutes at the latest. */
  private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(150);

  public InterruptedLinks {
    all = Set.copyOf(all);
    unconfirmed = Set.copyOf(unconfirmed);
  }

  /** {@code readable}: the heartbeats of the followers whose metrics can be read. */
  InterruptedLinks next(
      Collection<MemberTrack> tracks,
      Links.Period period,
      Map<Long, Heartbeats> readable,
      Set<Link> broken,
      Instant now) {
    Set<Link> open = new HashSet<>();
    Set<Link> waiting = new HashSet<>();
    for (MemberTrack one : tracks) {
      for (MemberTrack other : tracks) {
        List<Long> ends = List.of(one.latest().member().id(), other.latest().member().id());
        Link link = Link.of(ends.getFirst(), ends.getLast());
        if (link.a() != link.b() && (isAway(one, now) || broken.contains(link))) {
          open.add(link);
        } else if (all.contains(link) && !hasRecovered(ends, period, readable, now)) {
          open.add(link);
          if (period.followers().containsAll(ends)
              && ends.stream().anyMatch(readable::containsKey)) {
            waiting.add(link);
          }
        }
      }
    }
    return new InterruptedLinks(open, waiting);
  }

  /** A member that answers is out only after the hold time, which is longer than an election. */
  private static boolean isAway(MemberTrack track, Instant now) {
    MemberResult latest = track.latest();
    return latest.answered()
        ? latest.vote() == MemberResult.Vote.OUT
        : !track.published().good() && MemberTrack.heldFor(track.since(), now, SHORTEST);
  }

  private static boolean hasRecovered(
      List<Long> ends, Links.Period period, Map<Long, Heartbeats> readable, Instant now) {
    List<Heartbeats> counted =
        ends.stream().flatMap(end -> Stream.ofNullable(readable.get(end))).toList();
    return period.members().containsAll(ends)
        && (MemberTrack.heldFor(period.since(), now, LONGEST_BACKOFF)
            || (!counted.isEmpty() && counted.stream().allMatch(Heartbeats::complete)));
  }
}
