package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.PlannedAction.Blocker;
import dev.mainstay.api.v1alpha1.PlannedAction.Gate;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Quorum;
import dev.mainstay.operator.etcd.quorum.Storage;
import dev.mainstay.operator.etcd.safety.Defragmentation;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.etcd.safety.MemberRemoval;
import dev.mainstay.operator.etcd.safety.Successors;
import dev.mainstay.operator.status.Layout;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an action may be taken now. All gates of the action are checked, each on its own.
 * Anything that is not known counts as an objection.
 */
record Gates(EtcdFacts seen, RepairMemory memory, Proposal proposal) {
  private static final Duration SETTLED = Duration.ofMinutes(5);
  private static final Duration JOINING = Duration.ofMinutes(10);
  private static final Duration LEADERSHIP = Duration.ofMinutes(10);
  private static final String SEE_PAGE = " The status page has all steps.";

  private static final List<Gate> ALL =
      List.of(
          Gate.NotPaused,
          Gate.ObservationFresh,
          Gate.QuorumProven,
          Gate.OneCluster,
          Gate.ViewsAgree,
          Gate.GraceOver,
          Gate.AskableMember);
  private static final Map<ActionType, List<Gate>> OWN =
      Map.of(
          ActionType.DisarmNoSpace,
          List.of(Gate.NoCorruption, Gate.SpaceFreed),
          ActionType.EvictLearner,
          List.of(Gate.MembershipSettled, Gate.NoNodeJoining, Gate.NoOtherLearner),
          ActionType.RemoveOrphan,
          List.of(
              Gate.MembershipSettled,
              Gate.NodesKnown,
              Gate.NoNodeJoining,
              Gate.NoOtherLearner,
              Gate.ToleranceKept),
          ActionType.MoveLeader,
          List.of(Gate.LeaderSettled, Gate.SuccessorReady),
          ActionType.Defragment,
          List.of(Gate.ToleranceKept, Gate.LeaderLast, Gate.NoBackupRunning));

  private static final Set<Gate> OF_REPAIRS =
      Set.of(
          Gate.NotPaused,
          Gate.ObservationFresh,
          Gate.QuorumProven,
          Gate.OneCluster,
          Gate.ViewsAgree,
          Gate.NodesKnown,
          Gate.ToleranceKept);

  /**
   * Returns all objections, in the order of the gates. The action may be taken if there are none.
   */
  static List<Blocker> objections(EtcdFacts seen, RepairMemory memory, Proposal proposal) {
    var gates = new Gates(seen, memory, proposal);
    List<Gate> asked = new ArrayList<>(ALL);
    asked.addAll(OWN.getOrDefault(proposal.type(), List.of()));
    List<Blocker> found = new ArrayList<>();
    for (Gate gate : asked) {
      String objection = gates.objection(gate);
      if (objection != null) {
        found.add(new Blocker(gate, objection));
      }
    }
    return found;
  }

  /** The first objection to a repair. Gates about waiting and printed commands do not apply. */
  static Optional<String> againstRepair(EtcdFacts seen, RepairMemory memory, Proposal proposal) {
    return objections(seen, memory, proposal).stream()
        .filter(b -> OF_REPAIRS.contains(b.gate()))
        .map(Blocker::message)
        .findFirst();
  }

  /** How long an action must have been useful before it may be taken. */
  static Duration grace(ActionType type) {
    return switch (type) {
      case DisarmNoSpace -> Duration.ofMinutes(1);
      case EvictLearner, Defragment -> Duration.ofMinutes(10);
      case RemoveOrphan -> Duration.ofMinutes(15);
      case MoveLeader -> Duration.ZERO;
    };
  }

  /**
   * The member that should become leader; empty if no member is suitable. Equal input gives the
   * same member.
   */
  static Optional<MemberResult> successor(EtcdFacts seen, RepairMemory memory) {
    return successors(seen, memory)
        .filter(
            f -> !memory.since().containsKey(new Proposal(ActionType.Defragment, f.member().id())))
        .findFirst();
  }

  /** The voters that keep up, and are neither cordoned nor slow, by name. */
  static Stream<MemberResult> successors(EtcdFacts seen, RepairMemory memory) {
    MemberStatus leader = seen.leader().flatMap(l -> memory.status(l.member().id())).orElse(null);
    if (leader == null) {
      return Stream.empty();
    }
    return seen.findings().stream()
        .filter(f -> !seen.isCordoned(f) && f.member().id() != leader.memberId())
        .filter(f -> !seen.view().disks().isSlow(f.member().id()))
        .filter(f -> Successors.forRepair(f, memory.statuses(), leader.appliedIndex()))
        .sorted(Comparator.comparing(MemberResult::title));
  }

  /** The first of them that has taken part in the last round, and has not lost its Node. */
  static Optional<MemberResult> successorForRepair(EtcdFacts seen, RepairMemory memory) {
    return successors(seen, memory)
        .filter(f -> f.node() != null || !seen.targets().stacked())
        .filter(f -> !memory.absences().members().containsKey(f.member().id()))
        .findFirst();
  }

  private @Nullable String objection(Gate gate) {
    return switch (gate) {
      case NotPaused -> when(seen.paused(), "spec.paused is true.");
      case ObservationFresh ->
          when(
              Duration.between(seen.seen().time(), seen.now()).compareTo(seen.fresh()) > 0,
              "the last etcd probe is older than %d s.".formatted(seen.fresh().toSeconds()));
      case QuorumProven ->
          when(
              seen.view().quorum().filter(q -> q.margin() >= 0).isEmpty()
                  || !seen.view().latest().quorate(),
              "fewer members than a quorum answered a linearizable read from here.");
      case OneCluster ->
          when(
              seen.view().latest().clusterIds().size() > 1,
              "members of different clusters answer.");
      case ViewsAgree ->
          when(
              seen.view().latest().membership().differing(),
              "members answer with different member lists.");
      case MembershipSettled ->
          when(
              !lasted(memory.votingSince(), SETTLED),
              "the member list changed, or the operator started, less than 5 minutes ago.");
      case NodesKnown ->
          when(
              !seen.targets().apiReachable() || seen.targets().nodes().isEmpty(),
              "the nodes cannot be listed now.");
      case NoNodeJoining ->
          when(
              seen.targets().stacked()
                  && !memory.nodesSince().values().stream().allMatch(t -> lasted(t, JOINING)),
              "a control-plane node appeared, or the operator started, less than 10 minutes ago:"
                  + " it may be joining.");
      case NoOtherLearner ->
          when(
              seen.findings().stream()
                  .anyMatch(f -> f.member().learner() && f.member().id() != proposal.memberId()),
              "another learner is being added.");
      case GraceOver -> graceOver();
      case ToleranceKept -> tolerance();
      case LeaderSettled ->
          when(
              !lasted(leaderSince(), LEADERSHIP),
              "the leader changed, or the operator started, less than 10 minutes ago.");
      case LeaderLast -> Defragmentation.leaderObjection(seen, proposal.memberId());
      case SuccessorReady ->
          when(
              successor(seen, memory).isEmpty(),
              "no other voter is participating, caught up, defragmented and on a node that is not"
                  + " cordoned.");
      case NoCorruption ->
          when(
              seen.view().latest().alarmed(Alarm.Kind.CORRUPT),
              "the alarm CORRUPT is active, and disarming would clear it too.");
      case SpaceFreed -> spaceFreed();
      case AskableMember -> unsafeVersion().orElse(noExecutor());
      case NoBackupRunning ->
          when(
              seen.targets().backupRuns(),
              "a backup is being taken, and the member would be unresponsive until it completes.");
      case OneAtATime -> null; // the planner checks this gate, because it knows the other actions
    };
  }

  /** This has no gate of its own, because an older CRD or operator would refuse the new name. */
  private Optional<String> unsafeVersion() {
    return proposal.type() == ActionType.Defragment
        ? Defragmentation.warning(seen.findings())
        : Optional.empty();
  }

  private @Nullable String noExecutor() {
    return seen.targets().stacked() && seen.targets().layout() == Layout.OTHER
        ? "no command is known to work, because etcd's certificates are not where kubeadm, k3s or"
            + " RKE2 keep them. Use your distribution's tools when no other gate blocks the"
            + " repair."
        : when(
            proposal.executor(seen).isEmpty(), "no participating member is available to run it.");
  }

  private @Nullable String graceOver() {
    Duration grace = grace(proposal.type());
    long id = proposal.memberId();
    if (proposal.removesMember()) {
      String alive = MemberRemoval.livenessObjection(seen, id, memory.aliveAt().get(id), grace);
      if (alive != null) {
        return alive;
      }
    }
    return when(
        !lasted(memory.since().get(proposal), grace),
        "the problem must persist for " + grace.toMinutes() + " min.");
  }

  private @Nullable String tolerance() {
    Quorum quorum = seen.view().quorum().orElse(null);
    if (quorum == null) {
      return "the voters are not known.";
    }
    return proposal.type() == ActionType.Defragment
        ? Defragmentation.toleranceObjection(quorum)
        : MemberRemoval.quorumObjection(quorum);
  }

  private @Nullable String spaceFreed() {
    for (MemberResult finding : seen.findings()) {
      Space space =
          seen.view().storage(finding).map(s -> Storage.orDefault(s.space())).orElse(Space.UNKNOWN);
      if (space.quota() == 0) {
        return finding.title() + " does not answer, or reports no quota." + SEE_PAGE;
      }
      if (Storage.quotaPercent(space) >= Storage.FULL_PERCENT) {
        return Defragmentation.warning(seen.findings())
            .map(warning -> "a database file is near its quota, and " + warning)
            .orElse(
                "%s uses %d %% of its quota or more: compact, then defragment it."
                        .formatted(finding.title(), Storage.FULL_PERCENT)
                    + SEE_PAGE);
      }
    }
    return null;
  }

  private @Nullable Instant leaderSince() {
    var leader = seen.view().leader();
    return leader == null ? null : leader.since();
  }

  private boolean lasted(@Nullable Instant since, Duration time) {
    return since != null && Duration.between(since, seen.now()).compareTo(time) >= 0;
  }

  private static @Nullable String when(boolean closed, String message) {
    return closed ? message : null;
  }
}
