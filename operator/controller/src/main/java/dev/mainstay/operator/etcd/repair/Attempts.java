package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.Assessment;
import dev.mainstay.operator.etcd.repair.RepairPlan.Call;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** How a repair ends, and what that means for the next one. */
public final class Attempts {
  /** After this time, etcd has carried out a removal or a move of the leader, or dropped it. */
  private static final Duration OUTCOME = Duration.ofSeconds(20);

  private static final Duration AGAIN = Duration.ofMinutes(1);
  private static final int FAILURES_AN_HOUR = 3;

  private Attempts() {}

  /**
   * Whether a repair in the resource's status may still be running. Its age counts, because nobody
   * can write its end while the database is full.
   */
  public static boolean oneRuns(RepairStatus written, Instant now) {
    return written.actions().stream()
        .anyMatch(r -> r.result() == Result.Running && Timestamps.within(r.time(), OUTCOME, now));
  }

  /** Whether the rounds have had time to show the effect of every earlier change. */
  static boolean rested(RepairFacts facts) {
    return !facts.leaderMovedWithin(OUTCOME)
        && facts.before().actions().stream()
            .noneMatch(r -> Timestamps.within(r.time(), OUTCOME, facts.seen().now()));
  }

  static boolean due(RepairFacts facts, Proposal proposal) {
    return recent(facts, proposal, AGAIN).findAny().isEmpty() && !givenUp(facts, proposal);
  }

  static boolean givenUp(RepairFacts facts, Proposal proposal) {
    return recent(facts, proposal, Duration.ofHours(1))
            .filter(r -> r.result() == Result.Failed)
            .count()
        >= FAILURES_AN_HOUR;
  }

  private static Stream<Repair> recent(RepairFacts facts, Proposal proposal, Duration span) {
    return facts.before().actions().stream()
        .filter(
            r ->
                r.type() == proposal.type() && Member.hex(proposal.memberId()).equals(r.memberId()))
        .filter(r -> Timestamps.within(r.time(), span, facts.seen().now()));
  }

  /** Whether a later decision is the same, and early enough for the request to end in time. */
  public static boolean confirms(Call later, Call recorded) {
    return later.repair().type() == recorded.repair().type()
        && later.leader() == recorded.leader()
        && later.target() == recorded.target()
        && Timestamps.within(
            recorded.repair().time(), OUTCOME.dividedBy(2), Instant.parse(later.repair().time()));
  }

  /** The result of a request that etcd has not confirmed; empty while it is not known. */
  static Optional<Repair> outcome(RepairFacts facts, Repair running) {
    Assessment latest = facts.seen().view().latest();
    if (!latest.quorate() || latest.leaderId() == 0) {
      return Optional.empty();
    }
    Stream<Long> ids =
        running.type() == ActionType.MoveLeader
            ? Stream.of(latest.leaderId())
            : latest.membership().members().stream().map(Member::id);
    if (ids.map(Member::hex).noneMatch(id -> id.equals(running.memberId()))) {
      return Optional.of(succeeded(running));
    }
    String cause = facts.callError().isEmpty() ? "the operator was interrupted" : facts.callError();
    return Timestamps.within(running.time(), OUTCOME, facts.seen().now())
        ? Optional.empty()
        : Optional.of(failed(running, cause));
  }

  public static Repair succeeded(Repair running) {
    return running.with(Result.Succeeded, running.message());
  }

  public static Repair failed(Repair running, String cause) {
    String text =
        "%s Failed: %s. Mainstay checks everything again before it retries, and tries at most %d times an hour."
            .formatted(running.message(), cause, FAILURES_AN_HOUR);
    return running.with(Result.Failed, Excerpt.cut(text, Repair.MAX_MESSAGE));
  }
}
