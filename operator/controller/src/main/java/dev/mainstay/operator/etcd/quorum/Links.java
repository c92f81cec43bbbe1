package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which of the members that work can reach each other. A link in neither set is not known.
 * Followers need each other only in an election, so nothing else shows a broken link between them.
 *
 * @param heartbeats by id of a follower or learner
 */
public record Links(
    Set<Link> working,
    Set<Link> broken,
    Period period,
    Map<Long, Heartbeats> heartbeats,
    InterruptedLinks interrupted) {
  static final Links NONE =
      new Links(
          Set.of(),
          Set.of(),
          new Period(Set.of(), 0, 0, Instant.MIN),
          Map.of(),
          InterruptedLinks.NONE);

  public Links {
    working = Set.copyOf(working);
    broken = Set.copyOf(broken);
    heartbeats = Map.copyOf(heartbeats);
  }

  /** The time in which the same members have worked under the same leader. */
  record Period(Set<Long> members, long leader, long term, Instant since) {
    Period next(Assessment seen, Instant now) {
      Set<Long> good =
          seen.findings().stream()
              .filter(MemberResult::good)
              .map(f -> f.member().id())
              .collect(Collectors.toUnmodifiableSet());
      boolean same =
          good.equals(members)
              && leader == seen.leaderId()
              && term == seen.leaderTerm()
              && !now.isBefore(since);
      return same ? this : new Period(good, seen.leaderId(), seen.leaderTerm(), now);
    }

    boolean contains(Reading reading) {
      return !reading.at().isBefore(since);
    }

    Set<Long> others(long member) {
      return members.stream().filter(id -> id != member).collect(Collectors.toSet());
    }

    /** All but the leader; nobody if the leader is not known. */
    List<Long> followers() {
      return leader == 0 ? List.of() : List.copyOf(others(leader));
    }
  }

  static Links next(Links before, Assessment seen, Collection<MemberTrack> tracks, Instant now) {
    Period period = before.period.next(seen, now);
    Map<Long, Reading> pages = seen.performance().recent();
    Map<Long, Heartbeats> heartbeats = new HashMap<>();
    for (long id : period.followers()) {
      Heartbeats known = before.heartbeats.getOrDefault(id, Heartbeats.NONE);
      // An election or a lost member changes the traffic, so earlier pages cannot be compared.
      Heartbeats kept = period.equals(before.period) ? known : known.restarted();
      Reading page = pages.get(id);
      heartbeats.put(
          id,
          page != null && period.contains(page)
              ? kept.next(page, period.others(id), period.leader)
              : kept);
    }
    var judge = new Judge(period, pages, deaf(heartbeats));
    Set<Link> working = new HashSet<>();
    Set<Link> broken = new HashSet<>();
    for (long a : period.members) {
      for (long b : period.others(a)) {
        if (judge.works(a, b)) {
          working.add(Link.of(a, b));
        } else if (judge.fails(a, b)) {
          broken.add(Link.of(a, b));
        }
      }
    }
    Map<Long, Heartbeats> readable = new HashMap<>(heartbeats);
    readable.keySet().retainAll(pages.keySet());
    return new Links(
        working,
        broken,
        period,
        heartbeats,
        before.interrupted.next(tracks, period, readable, broken, now));
  }

  /** Ids of the members that miss the heartbeats of another member. */
  public Set<Long> deaf() {
    return deaf(heartbeats);
  }

  private static Set<Long> deaf(Map<Long, Heartbeats> heartbeats) {
    return heartbeats.entrySet().stream()
        .filter(member -> member.getValue().missing())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** The voters that take part, with every link that is not known to be broken. */
  public Electorate electorate(Assessment seen) {
    return new Electorate(
        seen.quorum().map(Quorum::required).orElse(1),
        seen.findings().stream()
            .filter(f -> f.vote() == MemberResult.Vote.PARTICIPATING)
            .map(f -> f.member().id())
            .toList(),
        link -> !broken.contains(link));
  }

  /** Whether a link is neither broken, nor unconfirmed after an interruption. */
  public boolean counts(Link link) {
    return !broken.contains(link) && !interrupted.unconfirmed().contains(link);
  }

  public boolean allCount() {
    return broken.isEmpty() && interrupted.unconfirmed().isEmpty();
  }

  /** How many voters may fail with the links that count, but not more than {@code most}. */
  int tolerance(Assessment seen, int most) {
    if (allCount()) {
      return most;
    }
    Electorate all = electorate(seen).over(this::counts);
    List<Set<Long>> each = all.voters().stream().map(Set::of).toList();
    int count = most;
    while (count > 0 && !all.survives(count, each)) {
      count--;
    }
    return count;
  }

  /** Whether links are broken, and the others could not elect a leader without these members. */
  boolean prevents(Assessment seen, List<MemberResult> lost) {
    return !broken.isEmpty() && !without(seen, lost).canElect();
  }

  /** The same if the unconfirmed links are broken too. */
  boolean mayPrevent(Assessment seen, List<MemberResult> lost) {
    return !allCount() && !without(seen, lost).over(this::counts).canElect();
  }

  private Electorate without(Assessment seen, List<MemberResult> lost) {
    return electorate(seen).without(lost.stream().map(f -> f.member().id()).toList());
  }

  /** Names the broken links, such as "cp-2 and cp-3 cannot reach each other"; empty without any. */
  public String describe(Assessment seen) {
    return broken.stream()
        .map(
            link ->
                seen.findings().stream()
                    .filter(f -> f.member().id() == link.a() || f.member().id() == link.b())
                    .map(MemberResult::title)
                    .sorted()
                    .collect(Collectors.joining(" and ", "", " cannot reach each other")))
        .sorted()
        .collect(Collectors.joining("; "));
  }

  private record Judge(Period period, Map<Long, Reading> pages, Set<Long> deaf) {
    /** A member that answers a linearizable read has asked the leader, and got its answer. */
    boolean works(long a, long b) {
      return a == period.leader || b == period.leader || (hears(a, b) && hears(b, a));
    }

    private boolean hears(long member, long peer) {
      Reading reading = pages.get(member);
      return reading != null
          && reading.page().activePeers().contains(peer)
          && !deaf.contains(member);
    }

    /** Heartbeats name no sender, so they show a link only if no other one explains their loss. */
    boolean fails(long member, long peer) {
      Reading reading = pages.get(member);
      // An older page may be from the time in which the peer was down.
      boolean inactive =
          reading != null
              && period.contains(reading)
              && !reading.page().activePeers().contains(peer);
      return inactive
          || deaf.equals(Set.of(member, peer))
          || (deaf.contains(member) && period.followers().size() == 2);
    }
  }
}
