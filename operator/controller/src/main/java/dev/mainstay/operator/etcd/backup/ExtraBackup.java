package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Upload;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Gone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the backup that makes up for one on a node that is down.
 *
 * @param lastTime when the last extra backup began; null if none is known
 * @param released nodes that the drain guard has let go, and that are expected back
 */
public record ExtraBackup(@Nullable String lastTime, List<String> released) {
  private static final Duration GAP = Duration.ofHours(1);

  /** {@code written}: the resource's status. {@code guard}: null without the drain guard. */
  public static ExtraBackup of(@Nullable EtcdTopologyStatus written, @Nullable GuardStatus guard) {
    return new ExtraBackup(
        Optional.ofNullable(written)
            .map(EtcdTopologyStatus::backup)
            .map(BackupStatus::extraTime)
            .orElse(null),
        guard == null ? List.of() : guard.gone().stream().map(Gone::node).toList());
  }

  /** The newest backup, if only a node that is not ready has it. */
  static Optional<Backup> unreachable(BackupStatus status, ClusterState cluster) {
    Upload sent = status.offsite();
    return Optional.ofNullable(status.last())
        .filter(
            last -> cluster.nodes().contains(last.node()) && !cluster.ready().contains(last.node()))
        .filter(last -> sent == null || !sent.name().equals(last.name()));
  }

  /** Counts a pod once the status has its attempt, so that an evicted one is repeated. */
  public ExtraBackup after(Task task, String created, BackupStatus status) {
    return task.extra() && status.nodes().stream().anyMatch(n -> created.equals(n.attemptTime()))
        ? new ExtraBackup(created, released)
        : this;
  }

  boolean due(BackupStatus status, ClusterState cluster, Instant now) {
    return Times.passed(lastTime, GAP, now)
        && unreachable(status, cluster).filter(last -> !released.contains(last.node())).isPresent();
  }

  /** The end of the message of BackupCurrent. */
  String note(Instant now) {
    return Times.passed(lastTime, GAP, now)
        ? ""
        : " An extra backup began at %s, because a node was down.".formatted(lastTime);
  }
}
