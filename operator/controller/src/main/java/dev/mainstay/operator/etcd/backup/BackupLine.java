package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Upload;
import java.util.List;
import java.util.Optional;

/** The backups in one line, for the status page. */
public final class BackupLine {
  private BackupLine() {}

  public static String of(BackupStatus status) {
    Backup last = status.last();
    Upload sent = status.offsite();
    var line =
        new StringBuilder(
            last == null
                ? status.nodes().isEmpty()
                    ? "the nodes' directories were not read yet."
                    : "no verified backup yet."
                : "%s on %s in %s, test restore in %d ms."
                    .formatted(last.time(), last.node(), status.folder(), last.restoreMillis()));
    if (status.oldestTime() != null) {
      line.append(" Oldest: ").append(status.oldestTime()).append('.');
    }
    if (sent != null) {
      line.append(" Off-site: ").append(sent.time()).append('.');
    }
    Optional.ofNullable(status.failure())
        .ifPresent(f -> line.append(" The last attempt FAILED. ").append(f.message()));
    Optional.ofNullable(status.offsiteFailure())
        .ifPresent(f -> line.append(" The off-site copy FAILED. ").append(f.message()));
    List<String> shortened = NodeProblem.shortened(status);
    if (!shortened.isEmpty()) {
      line.append(' ').append(NodeProblem.shortenedMessage(shortened));
    }
    return line.append(' ').append(ChangedKeys.message(status)).toString().strip();
  }
}
