package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.folder.BackupFolder;
import dev.mainstay.operator.backup.folder.DiskSpace;
import dev.mainstay.operator.backup.folder.LimitedBackups;
import dev.mainstay.operator.backup.folder.Retention;
import dev.mainstay.operator.backup.folder.ShortenedMark;
import dev.mainstay.operator.backup.folder.StoredBackup;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a backup from filling a disk, which etcd and the kubelet usually share. */
record DiskSpaceCheck(Pod pod, BackupOrder order, BackupFolder folder) {
  private static final long MIB = 1 << 20;
  private static final String REMEDY =
      "Deleting old backups does not free enough space. Free space there, or set the chart's value"
          + " backup.hostPath to a directory on another disk.";

  /** What was deleted for a new backup, and the time of the {@link ShortenedMark} before that. */
  record Room(List<StoredBackup> deleted, @Nullable Instant markBefore) {}

  /** Deletes old backups if a new one needs their room, but none if it would still not fit. */
  Room makeRoom(long databaseBytes) throws BackupException, IOException {
    var disk = disk();
    var scratch = pod.disks().of(pod.folders().scratch());
    if (!scratch.isSameDisk(disk)) {
      require(
          scratch,
          scratch.neededForBackup(databaseBytes, List.of()),
          databaseBytes,
          "the pod's scratch directory",
          "Free space on the kubelet's disk.");
    }
    var stored = folder.stored();
    var retention = retention();
    long needed = disk.neededForBackup(databaseBytes, retention.additional(stored));
    var room =
        new Room(
            disk.toReach(needed, retention.expendable(stored)).orElse(List.of()), mark().time());
    delete(room.deleted());
    require(disk(), needed, databaseBytes, pod.folders().hostPath(), REMEDY);
    return room;
  }

  /** The history is no shorter if the new backup would have replaced the deleted ones anyway. */
  void unmarkIfReplaced(Room room, String justMade) throws IOException {
    var all = Stream.concat(room.deleted().stream(), folder.stored().stream()).toList();
    if (!room.deleted().isEmpty()
        && retention().surplus(all, justMade).containsAll(room.deleted())) {
      mark().set(room.markBefore());
    }
  }

  /** Keeps the history within its share of a disk that the kubelet or etcd use too. */
  void limitHistory(long addedBytes) throws IOException {
    var disk = disk();
    boolean shared =
        Stream.concat(Stream.of(pod.folders().scratch()), pod.folders().data().path().stream())
            .anyMatch(other -> pod.disks().of(other).isSameDisk(disk));
    long limit = disk.share(order.maxDiskPercent());
    var stored = folder.stored();
    var retention = retention();
    var beyond =
        shared && limit > 0 ? retention.beyond(limit, addedBytes, stored) : List.<StoredBackup>of();
    limited().write(Stream.concat(retention.missed(stored).stream(), beyond.stream()).toList());
    beyond.forEach(
        b -> pod.log().accept("Deleting " + b.name() + ", because the history is at its limit"));
    folder.delete(beyond);
  }

  /** Thins the history on a filling disk, but only if that frees enough. */
  void trimHistory() throws IOException {
    if (order.keepDays() == 0) {
      return;
    }
    var stored = folder.stored();
    if (stored.isEmpty()) {
      return;
    }
    var disk = disk();
    var additional = retention().additional(stored);
    delete(
        disk.toReach(disk.neededForHistory(stored.getLast().bytes()), additional)
            .orElse(List.of()));
  }

  Retention retention() throws IOException {
    return limited().retention(order, pod.clock().instant());
  }

  private LimitedBackups limited() {
    return new LimitedBackups(pod.folders().backups());
  }

  private ShortenedMark mark() {
    return ShortenedMark.in(pod.folders().backups());
  }

  private DiskSpace disk() {
    return pod.disks().of(pod.folders().backups());
  }

  private void delete(List<StoredBackup> backups) throws IOException {
    backups.forEach(b -> pod.log().accept("Deleting " + b.name() + ", because space is short"));
    boolean shortens = !retention().surplus(folder.stored(), "").containsAll(backups);
    // The mark comes first, because the pod may be killed. A full disk takes it only afterwards.
    boolean markLater = shortens && !tryToMark();
    folder.delete(backups);
    if (markLater) {
      mark().set(pod.clock().instant());
    }
  }

  private boolean tryToMark() {
    try {
      mark().set(pod.clock().instant());
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void require(
      DiskSpace space, long needed, long databaseBytes, String place, String remedy)
      throws BackupException {
    if (space.free() < needed) {
      throw new BackupException(
          Cause.DISK_FULL,
          String.format(
              Locale.ROOT,
              "The disk of %s has %d MiB free. A backup of a database of %d MiB needs %d MiB,"
                  + " including a reserve for etcd and the kubelet. %s",
              place + " on " + order.node(),
              space.free() / MIB,
              Math.ceilDiv(databaseBytes, MIB),
              Math.ceilDiv(needed, MIB),
              remedy));
    }
  }

  /** Turns an error of a step into its failure. Any step can find the disk full. */
  static BackupException explain(Pod pod, Cause cause, String step, IOException error) {
    // The message of a FileSystemException may be only a path, and then its class is the cause.
    var detail =
        error instanceof FileSystemException
            ? error.toString()
            : String.valueOf(error.getMessage());
    var lower = detail.toLowerCase(Locale.ROOT);
    if (lower.contains("no space left on device") || lower.contains("disk quota exceeded")) {
      var remedy = "Free space in " + pod.folders().hostPath() + " and on the kubelet's disk.";
      return new BackupException(
          Cause.DISK_FULL, step + ", because a disk is full. " + remedy + " " + detail, error);
    }
    return new BackupException(cause, step + ": " + detail, error);
  }
}
