package dev.mainstay.operator.etcd.backup;

import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.backup.TakeResult;
import dev.mainstay.operator.status.EtcdReason;
import org.jspecify.annotations.Nullable;

/**
 * How a pod has ended.
 *
 * @param time when it was created; the same outcome may be read twice, and is counted once
 * @param taken null if the container that takes the backup has left no result
 * @param sent null if the container that sends it has left none
 * @param broken why a result is missing; null if none is
 */
public record Outcome(
    Task task,
    String time,
    @Nullable TakeResult taken,
    @Nullable SendResult sent,
    @Nullable Problem broken) {

  /** A failure with the reason that its condition gets. */
  public record Problem(EtcdReason reason, String message) {
    static @Nullable Problem of(@Nullable BackupFailure failure) {
      if (failure == null) {
        return null;
      }
      EtcdReason reason =
          switch (failure.cause()) {
            case DISK_FULL -> EtcdReason.DISK_FULL;
            case SAVE_FAILED -> EtcdReason.SAVE_FAILED;
            case RESTORE_FAILED -> EtcdReason.RESTORE_FAILED;
            case DATA_DIFFERS -> EtcdReason.DATA_DIFFERS;
            case OFFSITE_FAILED -> EtcdReason.OFFSITE_FAILED;
          };
      return new Problem(reason, failure.message());
    }
  }

  /** For a pod that was not created, or has not begun. */
  public static Outcome notStarted(Task task, String time, String why) {
    return new Outcome(task, time, null, null, new Problem(EtcdReason.POD_NOT_STARTED, why));
  }

  /** What went wrong on the node; null if nothing did. */
  @Nullable Problem local() {
    return taken == null ? broken : Problem.of(taken.failure());
  }

  /** What went wrong with the off-site copy; null if nothing did. */
  @Nullable Problem offsite() {
    if (taken != null && taken.sealFailure() != null) {
      return Problem.of(taken.sealFailure());
    }
    if (sent == null) {
      return broken;
    }
    return sent.failure() != null || sent.backup() != null
        ? Problem.of(sent.failure())
        : new Problem(EtcdReason.OFFSITE_FAILED, "there was no verified backup to send.");
  }
}
