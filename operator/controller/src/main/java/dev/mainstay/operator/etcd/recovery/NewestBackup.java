package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sentences of the plan and of the file that name the newest backup. The script {@code restore}
 * reads the words "newest verified backup is NAME on node NODE," and the quoted "FOLDER/restore
 * plan" from the recovery file, so keep that wording.
 */
final class NewestBackup {
  private NewestBackup() {}

  /** {@code lost}: when the quorum was lost. Empty without a proven backup. */
  static Optional<String> forPlan(@Nullable BackupStatus backups, Instant lost) {
    return describe(
        backups, last -> "Restoring it loses %s minutes.".formatted(minutes(last.time(), lost)));
  }

  /** The file is read at an unknown time, so it can only give the limit. */
  static Optional<String> forFile(@Nullable BackupStatus backups) {
    int minutes = backups == null ? 0 : backups.intervalMinutes();
    return describe(
        backups,
        _ ->
            "Restoring it loses what was written later: up to %d minutes, unless later backups have failed."
                .formatted(minutes));
  }

  private static Optional<String> describe(
      @Nullable BackupStatus backups, Function<Backup, String> loss) {
    Backup last = backups == null ? null : backups.last();
    if (backups == null || last == null) {
      return Optional.empty();
    }
    return Optional.of(
        ("The newest verified backup is %s on node %s, from %s. %s If etcd's data is lost or"
                + " wrong, skip the other steps, run there as root \"%s/restore plan\", and follow"
                + " that to its last rejoin.")
            .formatted(
                Peer.printable(last.name()),
                Peer.printable(last.node()),
                Peer.printable(last.time()),
                loss.apply(last),
                Peer.printable(backups.folder())));
  }

  private static String minutes(String from, Instant to) {
    return Timestamps.parse(from)
        .map(t -> "about " + Math.max(1, Math.ceilDiv(Duration.between(t, to).toSeconds(), 60)))
        .orElse("an unknown number of");
  }
}
