package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Upload;
import dev.mainstay.api.v1alpha1.ProtectionStatus;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether the backups work.
 *
 * @param state see {@link ProtectionStatus#backups}
 * @param message why they are off or fail; null otherwise
 * @param noBackupSince see {@link ProtectionStatus#noBackupSince}
 * @param lapsed whether they have failed for so long that the resource is not Ready
 */
public record BackupHealth(
    String state, @Nullable String message, @Nullable String noBackupSince, boolean lapsed) {

  public static BackupHealth off(String why) {
    return new BackupHealth(ProtectionStatus.OFF, why, null, false);
  }

  /** The resource asks for backups that cannot be taken. */
  public static BackupHealth refused(String why) {
    return new BackupHealth(ProtectionStatus.FAILING, why, null, true);
  }

  /** {@code current}: the condition BackupCurrent. */
  public static BackupHealth of(
      BackupPlanner plan, ConditionResult current, @Nullable ProtectionStatus before) {
    String since =
        plan.status().last() != null
            ? null
            : Optional.ofNullable(before)
                .map(ProtectionStatus::noBackupSince)
                .orElseGet(() -> Timestamps.format(plan.now()));
    Optional<String> lapse = lapse(plan, since);
    if (lapse.isPresent() || current.truth() == ConditionStatus.FALSE) {
      String message = lapse.map(text -> text + " ").orElse("") + current.message();
      return new BackupHealth(ProtectionStatus.FAILING, message, since, lapse.isPresent());
    }
    return new BackupHealth(
        since == null ? ProtectionStatus.WORKING : ProtectionStatus.STARTING, null, since, false);
  }

  private static Optional<String> lapse(BackupPlanner plan, @Nullable String noBackupSince) {
    BackupStatus status = plan.status();
    Backup last = status.last();
    Upload sent = status.offsite();
    Duration allowed = plan.intervalInForce().multipliedBy(2);
    String minutes = " for " + allowed.toMinutes() + " minutes.";
    if (last == null && status.failure() != null) {
      return Optional.of("No backup has succeeded.");
    }
    if (Times.passed(last == null ? noBackupSince : last.time(), allowed, plan.now())) {
      return Optional.of("No backup has been verified" + minutes);
    }
    if (plan.spec().offsite() == null) {
      return Optional.empty();
    }
    if (sent != null) {
      return Optional.of("No backup has been copied off-site" + minutes)
          .filter(_ -> Times.passed(sent.time(), allowed, plan.now()));
    }
    return Optional.of("No backup is copied off-site.")
        .filter(
            _ -> status.offsiteFailure() != null || plan.settings().store(plan.spec()).isEmpty());
  }
}
