package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.safety.Defragmentation;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.etcd.safety.Liveness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An action that would help. {@code memberId} is unsigned; it is 0 if the action is for the whole
 * cluster.
 */
record Proposal(ActionType type, long memberId) {
  /**
   * Smaller files are not worth a defragmentation, during which the member does not answer for
   * seconds.
   */
  static final long LEAST_FILE = 100L << 20;

  private static final long MUCH_FREE = 200L << 20;
  private static final long KEEPS_UNTIL = 100L << 20;
  private static final Duration STANDSTILL = Duration.ofMinutes(1);

  /**
   * The actions in the order in which they should be taken, at most one for each type and member.
   */
  static List<Proposal> all(EtcdFacts seen, RepairMemory memory) {
    List<Proposal> proposals = new ArrayList<>();
    if (seen.view().latest().alarmed(Alarm.Kind.NOSPACE)) {
      proposals.add(new Proposal(ActionType.DisarmNoSpace, 0));
    }
    for (MemberResult finding : seen.findings()) {
      if (finding.member().learner() && isStuck(finding, seen, memory)) {
        proposals.add(new Proposal(ActionType.EvictLearner, finding.member().id()));
      }
    }
    for (MemberResult finding : seen.findings()) {
      if (isOrphan(finding, seen)) {
        proposals.add(new Proposal(ActionType.RemoveOrphan, finding.member().id()));
      }
    }
    List<Long> fragmented =
        seen.findings().stream()
            .filter(f -> f.good() && isFragmented(f, memory))
            .map(f -> f.member().id())
            .toList();
    boolean safe = Defragmentation.warning(seen.findings()).isEmpty();
    seen.leader()
        .filter(l -> seen.isCordoned(l) || (safe && fragmented.equals(List.of(l.member().id()))))
        .filter(l -> seen.findings().size() > 1)
        .ifPresent(l -> proposals.add(new Proposal(ActionType.MoveLeader, l.member().id())));
    fragmented.forEach(id -> proposals.add(new Proposal(ActionType.Defragment, id)));
    return proposals;
  }

  boolean removesMember() {
    return type == ActionType.RemoveOrphan || type == ActionType.EvictLearner;
  }

  /**
   * Whether no node runs this voter and nothing shows that it lives. This can be said only for a
   * stacked etcd. If there are no nodes at all, the list was not read or the selector is wrong.
   */
  private static boolean isOrphan(MemberResult finding, EtcdFacts seen) {
    return seen.targets().stacked()
        && !seen.targets().nodes().isEmpty()
        && !finding.member().learner()
        && finding.node() == null
        && !Liveness.of(seen, finding).proven();
  }

  /**
   * Whether a learner makes no progress. One that has caught up with the leader is not stuck,
   * because it only waits for its promotion.
   */
  private static boolean isStuck(MemberResult finding, EtcdFacts seen, RepairMemory memory) {
    if (!finding.good()) {
      return true;
    }
    long id = finding.member().id();
    long own = memory.status(id).map(MemberStatus::appliedIndex).orElse(0L);
    long leaders =
        seen.leader()
            .flatMap(l -> memory.status(l.member().id()))
            .map(MemberStatus::appliedIndex)
            .orElse(0L);
    var progress = memory.progress().get(id);
    boolean stands =
        progress != null
            && Duration.between(progress.since(), seen.seen().time()).compareTo(STANDSTILL) >= 0;
    // etcd promotes a learner once it has nine tenths of the leader's index.
    return stands && own / 9.0 < leaders / 10.0;
  }

  /**
   * Whether a defragmentation would help. Once it does, the limit for the end is lower, so that the
   * recommendation does not alternate.
   */
  private static boolean isFragmented(MemberResult finding, RepairMemory memory) {
    long id = finding.member().id();
    Space space = memory.status(id).map(MemberStatus::space).orElse(Space.UNKNOWN);
    long free = space.size() - space.inUse();
    boolean before = memory.since().containsKey(new Proposal(ActionType.Defragment, id));
    long percent = space.size() == 0 ? 0 : 100 * free / space.size();
    return space.size() >= LEAST_FILE
        && (free >= (before ? KEEPS_UNTIL : MUCH_FREE) || percent >= (before ? 35 : 45));
  }

  /**
   * The member that gets the request. A defragmentation is sent to the member itself, everything
   * else to a member that participates and will not be removed.
   */
  Optional<MemberResult> executor(EtcdFacts seen) {
    Comparator<MemberResult> leaderFirst =
        Comparator.comparing((MemberResult f) -> !seen.leader().equals(Optional.of(f)))
            .thenComparing(MemberResult::title);
    Optional<MemberResult> executor =
        switch (type) {
          case Defragment -> seen.finding(memberId).filter(MemberResult::good);
          case MoveLeader -> seen.leader();
          case DisarmNoSpace, EvictLearner, RemoveOrphan ->
              seen.findings().stream()
                  .filter(EtcdFacts::participates)
                  .filter(f -> f.member().id() != memberId)
                  .min(leaderFirst);
        };
    return executor.filter(f -> Etcdctl.of(seen.targets(), f).isPresent());
  }
}
