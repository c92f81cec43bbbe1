package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.PlannedAction;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.PlannedAction.Blocker;
import dev.mainstay.api.v1alpha1.PlannedAction.Gate;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.RestoreRecord;
import dev.mainstay.operator.etcd.quorum.Storage;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides which actions to recommend. At most one of them comes with a command. */
public final class Recommender {
  private static final long MIB_PER_MINUTE = 512;
  private static final int LONGEST_WHY = 512;

  private Recommender() {}

  /**
   * Returns the actions that would help, the most urgent first. The first one without objections
   * has a command, and the others have their objections. {@code memory} must already include the
   * round of {@code seen}. Pure.
   */
  public static List<PlannedAction> plan(EtcdFacts seen, RepairMemory memory) {
    List<PlannedAction> planned = new ArrayList<>();
    @Nullable Proposal open = null;
    for (Proposal proposal : Proposal.all(seen, memory)) {
      List<Blocker> objections = new ArrayList<>(Gates.objections(seen, memory, proposal));
      if (open != null) {
        objections.add(new Blocker(Gate.OneAtATime, open.type() + " comes first."));
      } else if (objections.isEmpty()) {
        open = proposal;
      }
      planned.add(action(seen, memory, proposal, objections));
    }
    return planned;
  }

  /** Leaves out the removals that the operator takes care of, because they have other gates. */
  public static EtcdTopologyStatus withoutOwnRemovals(EtcdTopologyStatus status) {
    RepairStatus repairs = status.repairs();
    List<PlannedAction> planned = status.plannedActions();
    if (repairs == null || planned == null) {
      return status;
    }
    Predicate<PlannedAction> own =
        action ->
            action.type() == ActionType.RemoveOrphan
                && repairs.nodes().stream().anyMatch(n -> n.memberId().equals(action.memberId()));
    return status.withAdvice(planned.stream().filter(own.negate()).toList(), status.recoveryPlan());
  }

  private static PlannedAction action(
      EtcdFacts seen, RepairMemory memory, Proposal proposal, List<Blocker> objections) {
    Instant since = memory.since().getOrDefault(proposal, seen.now());
    boolean free = objections.isEmpty();
    String rejoin = proposal.removesMember() ? RestoreRecord.advice(seen.view().restore()) : "";
    String why =
        why(seen, proposal)
            + (seen.targets().layout() == Layout.K3S ? " " + Etcdctl.NOT_IN_K3S : "");
    return new PlannedAction(
        proposal.type(),
        proposal.memberId() == 0 ? null : Member.hex(proposal.memberId()),
        seen.finding(proposal.memberId()).map(MemberResult::title).orElse(null),
        Excerpt.cut((why + " " + rejoin).strip(), LONGEST_WHY),
        Timestamps.format(since),
        free ? command(seen, memory, proposal).orElse(null) : null,
        free ? null : objections);
  }

  /**
   * Empty if no member can get the request. All text that comes from etcd is quoted for the shell.
   */
  static Optional<String> command(EtcdFacts seen, RepairMemory memory, Proposal proposal) {
    return proposal
        .executor(seen)
        .flatMap(f -> Etcdctl.of(seen.targets(), f))
        .flatMap(etcdctl -> arguments(seen, memory, proposal).map(a -> etcdctl + " " + a));
  }

  private static Optional<String> arguments(
      EtcdFacts seen, RepairMemory memory, Proposal proposal) {
    return switch (proposal.type()) {
      case DisarmNoSpace -> Optional.of("alarm disarm");
      case EvictLearner, RemoveOrphan ->
          Optional.of("member remove " + Member.hex(proposal.memberId()));
      case MoveLeader ->
          Gates.successor(seen, memory).map(f -> "move-leader " + Member.hex(f.member().id()));
      case Defragment -> Optional.of("defrag --command-timeout=" + minutes(memory, proposal) + "m");
    };
  }

  /**
   * A large file takes minutes. By default etcdctl gives up after 5 s, while the member goes on.
   */
  private static long minutes(RepairMemory memory, Proposal proposal) {
    long size =
        memory.status(proposal.memberId()).map(MemberStatus::space).map(s -> s.size()).orElse(0L);
    return 1 + (size >> 20) / MIB_PER_MINUTE;
  }

  private static boolean quotaAssumed(EtcdFacts seen) {
    return seen.findings().stream()
        .flatMap(f -> seen.view().storage(f).stream())
        .anyMatch(Storage::quotaUnknown);
  }

  private static String why(EtcdFacts seen, Proposal proposal) {
    ActionType type = proposal.type();
    return switch (type) {
      case DisarmNoSpace ->
          "The alarm NOSPACE stays, and etcd refuses every write, until it is disarmed."
              + (quotaAssumed(seen) ? " " + Storage.ASSUMPTION : "");
      case EvictLearner ->
          "The learner makes no progress, and etcd allows only one learner at a time.";
      case RemoveOrphan ->
          "No node runs this voter, and it does not answer; it counts in the quorum until it is removed.";
      case MoveLeader ->
          seen.finding(proposal.memberId()).filter(seen::isCordoned).isPresent()
              ? "Its node is cordoned: stopping the leader interrupts writes, but moving the"
                  + " leadership does not."
              : "Only the leader still needs defragmentation, which would block all writes.";
      case Defragment ->
          "At least 45 % or 200 MiB of its database file is free space that counts against the"
              + " quota.";
    };
  }
}
