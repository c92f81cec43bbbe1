package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.Assessment;
import dev.mainstay.operator.etcd.quorum.Disks;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import dev.mainstay.operator.status.Warnings;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What to say and do about the member with a slow disk, if there is one. Every replica has the
 * evidence, and the earlier moves are in the status, so both survive a change of the operator's
 * leader.
 */
public record SlowMember(EtcdFacts seen, RepairMemory memory) {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int MOVES_AN_HOUR = 3;

  /** Adds the command for a slow leader to the condition PerformanceHealthy. */
  public EtcdTopologyStatus withCommand(EtcdTopologyStatus status) {
    return leads()
        ? status.withBackup(
            status.backup(),
            Stream.ofNullable(status.conditions())
                .flatMap(List::stream)
                .map(this::withCommand)
                .toList())
        : status;
  }

  private Condition withCommand(Condition c) {
    return c.type().equals(ConditionType.PERFORMANCE_HEALTHY.text())
        ? new Condition(
            c.type(),
            c.status(),
            c.reason(),
            Excerpt.cut(c.message() + " " + command(), ConditionSet.MAX_MESSAGE),
            c.observedGeneration(),
            c.lastTransitionTime())
        : c;
  }

  Optional<Warning> warning(RepairFacts facts) {
    Assessment latest = seen.view().latest();
    return disks()
        .member(latest)
        .map(member -> (leads() ? "leader " : "member ") + member.title())
        .map(
            member ->
                Warnings.of(
                    EtcdReason.SLOW_MEMBER,
                    member,
                    "etcd's %s has a slow disk. ".formatted(member)
                        + disks().describe(latest).orElseThrow()
                        + (leads() ? " " + stopped(facts).orElseGet(this::command) : "")
                        + " See docs/etcd.md#a-slow-member."));
  }

  /** A drain with the permit takes a node away, and the guard chooses the leader then. */
  boolean shouldHandOver(RepairFacts facts) {
    return facts.mayMoveSlowLeader()
        && leads()
        && disks().confirmed().isPresent()
        && !seen.targets().backupRuns()
        && (facts.guard() == null || facts.guard().permit() == null)
        && stopped(facts).isEmpty();
  }

  /** Why the earlier moves forbid another one. */
  private Optional<String> stopped(RepairFacts facts) {
    Disks.Slow slow = Objects.requireNonNull(disks().slow());
    List<Repair> moves =
        facts.before().actions().stream()
            .filter(
                r ->
                    r.type() == ActionType.MoveLeader
                        && !r.message().startsWith(RepairPlanner.OFF_CORDONED_NODE))
            .toList();
    if (moves.stream()
        .filter(
            r -> r.result() == Result.Succeeded && !Member.hex(slow.member()).equals(r.memberId()))
        .anyMatch(r -> Timestamps.within(r.time(), HOUR, slow.since()))) {
      return Optional.of(
          "The slowness has followed the leadership, so Mainstay does not move it again. Look for a client that writes too much.");
    }
    return moves.stream().filter(r -> Timestamps.within(r.time(), HOUR, seen.now())).count()
            >= MOVES_AN_HOUR
        ? Optional.of(
            "Mainstay tries at most %d moves an hour. %s".formatted(MOVES_AN_HOUR, command()))
        : Optional.empty();
  }

  private String command() {
    return "All writes wait for the leader. "
        + Gates.successorForRepair(seen, memory)
            .map(this::command)
            .orElse("No other voter can take over now: it must keep up, and not be cordoned.");
  }

  private String command(MemberResult next) {
    String tool =
        seen.leader().flatMap(leader -> Etcdctl.of(seen.targets(), leader)).orElse("etcdctl");
    return "Move the leadership to %s with `%s move-leader %s`."
        .formatted(next.title(), tool, Member.hex(next.member().id()));
  }

  private boolean leads() {
    return disks().isSlow(seen.view().latest().leaderId());
  }

  private Disks disks() {
    return seen.view().disks();
  }
}
