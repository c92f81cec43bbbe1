package dev.mainstay.operator.etcd.report;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.ProtectionStatus;
import dev.mainstay.api.v1alpha1.QuorumStatus;
import dev.mainstay.operator.etcd.backup.BackupHealth;
import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.etcd.drain.DrainReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether the protections that are on work. Only Ready depends on it, and no decision reads Ready.
 * Pure.
 *
 * @param lapse the condition Ready while one has failed for too long; null otherwise
 */
public record Protection(ProtectionStatus status, @Nullable ConditionResult lapse) {
  /** Longer than a reboot, after which a guard pod starts again. */
  private static final Duration GUARD_MAY_FAIL = Duration.ofMinutes(5);

  /** {@code status}: of this reconcile, with the guard. */
  static Protection of(
      @Nullable EtcdTopologyStatus before,
      EtcdTopologyStatus status,
      BackupHealth backups,
      Instant now) {
    var known = Optional.ofNullable(before).map(EtcdTopologyStatus::protection);
    GuardStatus guard = status.drainGuard();
    String guardSince =
        guard != null && DrainReport.isFailing(guard)
            ? known.map(ProtectionStatus::guardFailingSince).orElse(Timestamps.format(now))
            : null;
    QuorumStatus quorum = status.quorum();
    String message = backups.message();
    var next =
        new ProtectionStatus(
            backups.state(),
            message == null ? null : Excerpt.cut(message, ConditionSet.MAX_MESSAGE),
            backups.noBackupSince(),
            guardSince,
            known.filter(ProtectionStatus::hadThreeVoters).isPresent()
                || (quorum != null && quorum.votingMembers() >= 3));
    if (backups.lapsed()) {
      return new Protection(next, notReady(EtcdReason.BACKUPS_FAILING, String.valueOf(message)));
    }
    if (guard != null
        && guardSince != null
        && !Timestamps.within(guardSince, GUARD_MAY_FAIL, now)) {
      String text =
          "The drain guard has not worked since %s. %s".formatted(guardSince, guard.message());
      return new Protection(next, notReady(EtcdReason.GUARD_FAILING, text));
    }
    return new Protection(next, null);
  }

  private static ConditionResult notReady(EtcdReason reason, String message) {
    return new ConditionResult(ConditionStatus.FALSE, reason, message);
  }

  /** A sentence for each protection that the written status has, and the new one has not. */
  public static List<String> turnedOff(EtcdTopology topology, EtcdTopologyStatus after) {
    EtcdTopologyStatus before = topology.getStatus();
    List<String> ended = new ArrayList<>();
    BackupStatus had = before == null ? null : before.backup();
    BackupStatus has = after.backup();
    if (had != null && !had.nodes().isEmpty() && has == null) {
      ended.add(
          "Backups have ended, and the existing ones stay. "
              + Optional.ofNullable(after.protection())
                  .map(ProtectionStatus::backupsMessage)
                  .orElse(""));
    } else if (had != null && hasUsedAStore(had) && !asksForOffsite(topology)) {
      ended.add("Backups are no longer copied off-site, because spec.backup.offsite was removed.");
    }
    if (before != null && isActive(before.drainGuard()) && !isActive(after.drainGuard())) {
      ended.add("The drain guard of this resource is off, so it holds no drain back.");
    }
    return ended;
  }

  private static boolean hasUsedAStore(BackupStatus status) {
    return status.offsite() != null || status.offsiteFailure() != null;
  }

  private static boolean asksForOffsite(EtcdTopology topology) {
    var backup = topology.getSpec().backup();
    return backup != null && backup.offsite() != null;
  }

  private static boolean isActive(@Nullable GuardStatus guard) {
    return guard != null && !guard.reason().equals(DrainReason.MAINTENANCE_DISABLED.text());
  }
}
