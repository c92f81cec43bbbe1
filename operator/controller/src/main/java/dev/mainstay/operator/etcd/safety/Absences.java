package dev.mainstay.operator.etcd.safety;

import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Counts how long each missing voter has shown no sign of life. Immutable.
 *
 * <p>etcd calls a peer active for minutes after its power is lost. So this looks at the bytes that
 * the others receive from it: a running member answers the leader, or else asks everybody for
 * votes.
 *
 * @param members by id, the voters that took no part in the last round
 * @param received by id of a member, the last known counters of what it got from each other one
 * @param hadNode ids of the members that were seen with a Node
 * @param nanos of the last round
 */
public record Absences(
    Map<Long, Absence> members,
    Map<Long, Map<Long, Long>> received,
    Set<Long> hadNode,
    long nanos) {
  public static final Absences NONE = new Absences(Map.of(), Map.of(), Set.of(), 0);

  /**
   * Longer than a restart of etcd. The deleted Node, not this time, says that it will not return.
   */
  private static final Duration DEAD_AFTER = Duration.ofSeconds(60);

  /**
   * One missing voter.
   *
   * @param nodeLost whether it has been without a Node at any time since it last took part
   */
  public record Absence(Duration silent, boolean nodeLost) {
    static final Absence NEW = new Absence(Duration.ZERO, false);

    /** Whether the time is over before the next regular reconcile. */
    public boolean endsSoon() {
      return silent.compareTo(DEAD_AFTER) < 0 && silent.plusSeconds(15).compareTo(DEAD_AFTER) > 0;
    }
  }

  public Absence of(MemberResult member) {
    return members.getOrDefault(member.member().id(), Absence.NEW);
  }

  public Absences next(EtcdFacts seen) {
    Map<Long, Absence> absent = new HashMap<>();
    Map<Long, Map<Long, Long>> counters = new HashMap<>();
    Set<Long> withNode = new HashSet<>();
    for (MemberResult member : seen.view().latest().findings()) {
      long id = member.member().id();
      Reading reading = pages(seen).get(id);
      counters.put(
          id,
          reading == null
              ? received.getOrDefault(id, Map.of())
              : reading.page().traffic().received());
      if (member.node() != null || hadNode.contains(id)) {
        withNode.add(id);
      }
      if (!member.good() && !member.member().learner()) {
        absent.put(id, next(seen, member));
      }
    }
    return new Absences(
        Map.copyOf(absent), Map.copyOf(counters), Set.copyOf(withNode), seen.seen().nanos());
  }

  private Absence next(EtcdFacts seen, MemberResult member) {
    Absence before = of(member);
    boolean lives = showsLife(seen, member);
    Duration silent = before.silent();
    if (lives || !seen.view().latest().quorate() || !members.containsKey(member.member().id())) {
      silent = Duration.ZERO;
    } else if (witnessed(seen)) {
      // The time in which this process stood still does not count.
      silent = silent.plusNanos(Math.min(seen.seen().nanos() - nanos, 2 * seen.fresh().toNanos()));
    }
    boolean noNode = member.node() == null && seen.view().latest().nodesKnown();
    // kubeadm promotes a member before its Node exists.
    boolean joining = !hadNode.contains(member.member().id()) && silent.compareTo(DEAD_AFTER) < 0;
    return new Absence(silent, before.nodeLost() || (noNode && !joining));
  }

  /** Why the member is not proven dead. {@code seen} may be one round newer than this record. */
  public Optional<String> doubt(EtcdFacts seen, MemberResult member) {
    if (!witnessed(seen)) {
      return Optional.of(Liveness.PEERS_UNKNOWN.evidence() + ".");
    }
    if (showsLife(seen, member) || of(member).silent().compareTo(DEAD_AFTER) < 0) {
      return Optional.of(
          "it must show no sign of life for %d s.".formatted(DEAD_AFTER.toSeconds()));
    }
    return Optional.empty();
  }

  /** Only the leader is sure to hear from a member that works. */
  private static boolean witnessed(EtcdFacts seen) {
    return pages(seen).containsKey(seen.view().latest().leaderId());
  }

  private boolean showsLife(EtcdFacts seen, MemberResult member) {
    Liveness life = Liveness.of(seen, member);
    return life == Liveness.ANSWERS
        || life == Liveness.SPEAKS_TLS
        || pages(seen).values().stream().anyMatch(r -> hears(r.page(), member.member().id()));
  }

  private boolean hears(MemberMetrics page, long peer) {
    Map<Long, Long> now = page.traffic().received();
    // A page without counters proves no silence.
    return now.isEmpty()
        ? page.activePeers().contains(peer)
        : !Objects.equals(
            now.get(peer), received.getOrDefault(page.memberId(), Map.of()).get(peer));
  }

  private static Map<Long, Reading> pages(EtcdFacts seen) {
    return seen.view().latest().performance().recent();
  }
}
