package dev.mainstay.operator.etcd.repair.nospace;

import static java.util.Objects.requireNonNull;

import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a replica to end the alarm NOSPACE. The replica keeps it on its disk, and shows it
 * to the others.
 *
 * @param message the present step, or how the cure has ended
 * @param calls each is noted before it is sent, so that a restart does not repeat it
 * @param compacted when a compaction last succeeded; null before the first
 * @param error of the last call; empty if none is known
 */
public record NoSpaceRecovery(
    Instant began,
    Phase phase,
    String message,
    List<Call> calls,
    @Nullable Instant compacted,
    String error) {
  /** For a replica that has never begun one. */
  public static final NoSpaceRecovery NONE =
      new NoSpaceRecovery(Instant.EPOCH, Phase.OVER, "", List.of(), null, "");

  /** A person who defragments another member at the same time takes the quorum away. */
  public static final String HANDS_OFF = "Wait, and do not run this page's commands meanwhile.";

  /** The {@code error} of a call whose connection ended before etcd had answered. */
  public static final String CUT_OFF = "the connection to the member ended during the call";

  private static final int LONGEST_ERROR = 300;

  public NoSpaceRecovery {
    requireNonNull(phase, "phase");
    requireNonNull(message, "message");
    requireNonNull(error, "error");
    Timestamps.check(began);
    if (compacted != null) {
      Timestamps.check(compacted);
    }
    calls = List.copyOf(calls);
  }

  /** How far a cure has come. */
  public enum Phase {
    RUNNING,
    /** It only compacts, to notice when enough was deleted. */
    TOO_LARGE,
    /** No replica changes anything until the alarm has ended. */
    FAILED,
    CURED,
    /** The alarm has ended in another way. */
    OVER
  }

  /** A change of etcd. {@code member} is 0 if it is for all members. */
  public record Call(Kind kind, long member) {
    public Call {
      requireNonNull(kind, "kind");
    }

    /** In the order of a cure. */
    public enum Kind {
      COMPACT,
      DEFRAGMENT,
      DISARM
    }
  }

  static NoSpaceRecovery begin(Instant now) {
    return new NoSpaceRecovery(
        now, Phase.RUNNING, "Starting NOSPACE recovery.", List.of(), null, "");
  }

  /** Whether the alarm that it was begun for may still be active. */
  public boolean open() {
    return phase != Phase.CURED && phase != Phase.OVER;
  }

  /** Whether it may still change etcd. */
  public boolean active() {
    return phase == Phase.RUNNING || phase == Phase.TOO_LARGE;
  }

  /** After etcd has carried out a call. */
  public NoSpaceRecovery answered(Call call, Instant now) {
    return new NoSpaceRecovery(
        began, phase, message, calls, call.kind() == Call.Kind.COMPACT ? now : compacted, "");
  }

  /** After a call that got an error or no answer. */
  public NoSpaceRecovery withError(String text) {
    return new NoSpaceRecovery(
        began, phase, message, calls, compacted, Excerpt.cut(text, LONGEST_ERROR));
  }

  /** Its line in the status of the resource. */
  public Repair line() {
    Result result =
        switch (phase) {
          case RUNNING -> Result.Running;
          case CURED -> Result.Succeeded;
          case TOO_LARGE, FAILED, OVER -> Result.Failed;
        };
    return new Repair(ActionType.DisarmNoSpace, null, began.toString(), result, message);
  }

  NoSpaceRecovery in(Phase next, String text) {
    return new NoSpaceRecovery(began, next, text, calls, compacted, error);
  }

  NoSpaceRecovery sending(Call call, String text) {
    return new NoSpaceRecovery(
        began, phase, text, Stream.concat(calls.stream(), Stream.of(call)).toList(), compacted, "");
  }

  long sent(Call.Kind kind) {
    return calls.stream().filter(call -> call.kind() == kind).count();
  }
}
