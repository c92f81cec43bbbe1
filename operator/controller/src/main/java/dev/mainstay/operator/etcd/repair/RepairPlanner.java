package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.LeaderMove;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.MemberNode;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.Assessment;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.repair.RepairPlan.Call;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the operator removes a dead member, or moves the leadership off a cordoned node or a
 * slow disk. A repair is in the status before its request is sent, so the operator may die at any
 * time. Pure.
 */
public final class RepairPlanner {
  /** Begins the message of a repair record, which has no field for its cause. */
  static final String OFF_CORDONED_NODE = "Move of etcd's leadership from the cordoned node";

  private static final String OFF_SLOW_MEMBER = "Move of etcd's leadership from the slow member";
  private static final Duration BETWEEN_MOVES = Duration.ofMinutes(1);

  /** A drain cordons first. By then the guard has seen the drain, and moves the leader itself. */
  private static final Duration DRAIN_SHOWS = Duration.ofSeconds(10);

  private final RepairFacts facts;
  private final EtcdFacts seen;
  private final Assessment latest;
  private final SlowMember slow;

  private RepairPlanner(RepairFacts facts) {
    this.facts = facts;
    seen = facts.seen();
    latest = seen.view().latest();
    slow = new SlowMember(seen, facts.memory());
  }

  public static RepairPlan plan(RepairFacts facts) {
    return new RepairPlanner(facts).plan();
  }

  private RepairPlan plan() {
    List<LostMember> lost = LostMember.all(facts);
    List<Repair> running =
        facts.before().actions().stream().filter(r -> r.result() == Result.Running).toList();
    List<Repair> ended =
        running.stream().flatMap(r -> Attempts.outcome(facts, r).stream()).toList();
    Call call =
        running.isEmpty() && Attempts.rested(facts)
            ? removal(lost).or(this::move).orElse(null)
            : null;
    return new RepairPlan(
        status(ended, call),
        call,
        ended,
        Stream.concat(lost.stream().map(LostMember::warning), slow.warning(facts).stream())
            .toList(),
        call != null
            || !running.isEmpty()
            || lost.stream().anyMatch(m -> facts.memory().absences().of(m.member()).endsSoon()));
  }

  private RepairStatus status(List<Repair> ended, @Nullable Call call) {
    RepairStatus before = facts.before();
    var status =
        new RepairStatus(
            before.actions(),
            nodes(),
            call != null && call.repair().type() == ActionType.MoveLeader
                ? LeaderMove.added(before.leaderMoves(), latest.leaderTerm(), seen.now())
                : before.leaderMoves());
    for (Repair repair : ended) {
      status = status.with(repair);
    }
    return call == null ? status : status.with(call.repair());
  }

  private List<MemberNode> nodes() {
    if (!facts.allowed()) {
      return List.of();
    }
    return latest.quorate()
        ? latest.findings().stream().flatMap(f -> node(f).stream()).toList()
        : facts.before().nodes();
  }

  /** A new Node becomes that of a member only when the member works there. */
  private Optional<MemberNode> node(MemberResult member) {
    Optional<MemberNode> recorded = facts.recordedNode(member);
    String node = member.node();
    if (node == null || (recorded.isPresent() && !member.good())) {
      return recorded;
    }
    return Optional.ofNullable(facts.nodeUids().get(node))
        .filter(uid -> !uid.equals(RepairFacts.DELETED))
        .map(uid -> new MemberNode(Member.hex(member.member().id()), node, uid))
        .or(() -> recorded);
  }

  private Optional<Call> removal(List<LostMember> lost) {
    return lost.stream()
        .filter(m -> m.automatic() && m.obstacle().isEmpty() && Attempts.due(facts, m.proposal()))
        .findFirst()
        .map(m -> call(m.proposal(), m.proposal().memberId(), m.task()));
  }

  private Optional<Call> move() {
    var proposal = new Proposal(ActionType.MoveLeader, latest.leaderId());
    Optional<MemberResult> leader = seen.leader();
    boolean cordoned =
        facts.allowed() && leader.filter(seen::isCordoned).isPresent() && !leftToGuard(proposal);
    if (leader.isEmpty()
        || !(cordoned || slow.shouldHandOver(facts))
        || Gates.againstRepair(seen, facts.memory(), proposal).or(facts::obstacle).isPresent()
        || !seen.view().links().broken().isEmpty()
        || facts.leaderMovedWithin(BETWEEN_MOVES)
        || !Attempts.due(facts, proposal)) {
      return Optional.empty();
    }
    return Gates.successorForRepair(seen, facts.memory())
        .map(
            next ->
                call(
                    proposal,
                    next.member().id(),
                    "%s %s to %s."
                        .formatted(
                            cordoned ? OFF_CORDONED_NODE : OFF_SLOW_MEMBER,
                            leader.get().title(),
                            next.title())));
  }

  private boolean leftToGuard(Proposal move) {
    GuardStatus guard = facts.guard();
    Instant cordoned = facts.memory().since().getOrDefault(move, seen.now());
    return guard != null
        && (guard.permit() != null
            || !guard.waiting().isEmpty()
            || seen.now().isBefore(cordoned.plus(DRAIN_SHOWS)));
  }

  private Call call(Proposal proposal, long target, String task) {
    String time = Timestamps.format(seen.now());
    return new Call(
        new Repair(proposal.type(), Member.hex(proposal.memberId()), time, Result.Running, task),
        latest.leaderId(),
        target);
  }
}
