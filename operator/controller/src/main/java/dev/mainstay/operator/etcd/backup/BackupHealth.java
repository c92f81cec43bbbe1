package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Upload;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.MemberStatus;
import dev.mainstay.api.v1alpha1.MemberStatus.Health;
import dev.mainstay.api.v1alpha1.ProtectionStatus;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
  private static final Duration AFTER_A_RETURN = Duration.ofMinutes(5);

  public static BackupHealth off(String why) {
    return new BackupHealth(ProtectionStatus.OFF, why, null, false);
  }

  /** The resource asks for backups that cannot be taken. */
  public static BackupHealth refused(String why) {
    return new BackupHealth(ProtectionStatus.FAILING, why, null, true);
  }

  /** {@code current}: the condition BackupCurrent. {@code before}: the written status. */
  public static BackupHealth of(
      BackupPlanner plan, ConditionResult current, @Nullable EtcdTopologyStatus before) {
    String since =
        plan.status().last() != null
            ? null
            : Optional.ofNullable(before)
                .map(EtcdTopologyStatus::protection)
                .map(ProtectionStatus::noBackupSince)
                .orElseGet(() -> Timestamps.format(plan.now()));
    Optional<String> lapse = lapse(plan, since, allowed(plan, before));
    if (lapse.isPresent() || current.status() == ConditionStatus.FALSE) {
      String message = lapse.map(text -> text + " ").orElse("") + current.message();
      return new BackupHealth(ProtectionStatus.FAILING, message, since, lapse.isPresent());
    }
    return new BackupHealth(
        since == null ? ProtectionStatus.WORKING : ProtectionStatus.STARTING, null, since, false);
  }

  /** When a voter has just returned, the backup that is due at once must have time to end. */
  private static Duration allowed(BackupPlanner plan, @Nullable EtcdTopologyStatus before) {
    boolean justChanged =
        before != null
            && plan.status().failure() == null
            && plan.status().offsiteFailure() == null
            && Stream.ofNullable(before.members())
                .flatMap(List::stream)
                .filter(MemberStatus::voter)
                .anyMatch(
                    member ->
                        member.health() != Health.Participating
                            || !Times.passed(
                                member.lastTransitionTime(), AFTER_A_RETURN, plan.now()));
    return Collections.max(
            List.of(
                plan.intervalInForce(),
                justChanged ? BackupPlanner.WITH_VOTER_MISSING : Duration.ZERO))
        .multipliedBy(2);
  }

  private static Optional<String> lapse(
      BackupPlanner plan, @Nullable String noBackupSince, Duration allowed) {
    BackupStatus status = plan.status();
    Backup last = status.last();
    Upload sent = status.offsite();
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
