package dev.mainstay.operator.etcd.report;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.BackupStatus.Upload;
import java.util.stream.Stream;

/** The backups in one line, for the status page. */
public final class BackupLine {
  private BackupLine() {}

  public static String of(BackupStatus status) {
    Backup last = status.last();
    Upload sent = status.offsite();
    var line =
        new StringBuilder(
            last == null
                ? "none is proven yet."
                : "%s on %s in %s, restored in %d ms."
                    .formatted(last.time(), last.node(), status.folder(), last.restoreMillis()));
    if (sent != null) {
      line.append(" Off-site: ").append(sent.time()).append('.');
    }
    Stream.of(status.failure(), status.offsiteFailure())
        .flatMap(Stream::ofNullable)
        .map(Failure::message)
        .forEach(message -> line.append(" FAILED: ").append(message));
    return line.toString();
  }
}
