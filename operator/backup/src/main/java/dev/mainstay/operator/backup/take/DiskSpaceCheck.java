package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Locale;

/** Keeps a backup from filling a disk, which etcd and the kubelet usually share. */
final class DiskSpaceCheck {
  private static final long MIB = 1 << 20;
  private static final long MIN_RESERVE = 2048 * MIB;

  private DiskSpaceCheck() {}

  /** The snapshot and its restored copy, a tenth for growth, and a reserve for others. */
  static long needed(long databaseBytes, long diskBytes) {
    return databaseBytes * 22 / 10 + Math.max(diskBytes / 10, MIN_RESERVE);
  }

  static void require(Pod pod, String node, long databaseBytes) throws BackupException {
    var folders = pod.folders();
    require(
        pod.disks().of(folders.backups()),
        databaseBytes,
        folders.hostPath() + " on " + node,
        "Free space there, or lower spec.backup.keep.");
    require(
        pod.disks().of(folders.scratch()),
        databaseBytes,
        "the pod's scratch folder on " + node,
        "Free space on the kubelet's disk.");
  }

  private static void require(Pod.Space space, long databaseBytes, String place, String remedy)
      throws BackupException {
    long needed = needed(databaseBytes, space.total());
    if (space.free() < needed) {
      throw new BackupException(
          Cause.DISK_FULL,
          String.format(
              Locale.ROOT,
              "The disk of %s has %d MiB free. A backup of a database of %d MiB needs %d MiB,"
                  + " including a reserve for etcd and the kubelet. %s",
              place,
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
      var remedy =
          "Free space in "
              + pod.folders().hostPath()
              + " and on the kubelet's disk, or lower spec.backup.keep.";
      return new BackupException(
          Cause.DISK_FULL, step + ", because a disk is full. " + remedy + " " + detail, error);
    }
    return new BackupException(cause, step + ": " + detail, error);
  }
}
