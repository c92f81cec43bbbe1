package dev.mainstay.operator.backup.folder;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Bytes of a disk, and how many of them backups may use. */
public record DiskSpace(long free, long total) {
  private static final long MIB = 1 << 20;
  private static final long MIN_RESERVE = 2048 * MIB;

  /** For the log files of the throw-away etcd, and for the tools in the outbox. */
  private static final long MARGIN = 256 * MIB;

  /** By default, the kubelet evicts pods below these shares of its own and of the images' disk. */
  private static final int NODE_PERCENT = 10;

  private static final int IMAGES_PERCENT = 15;

  public static DiskSpace of(Path folder) {
    // Unlike a FileStore, this does not need to find the folder in the table of mounts.
    var file = folder.toFile();
    return new DiskSpace(file.getUsableSpace(), file.getTotalSpace());
  }

  /** Device numbers would not tell: the subvolumes of one Btrfs disk have different ones. */
  public boolean isSameDisk(DiskSpace other) {
    return total == other.total && Math.abs(free - other.free) < MARGIN;
  }

  /**
   * The free bytes that a backup needs. A disk that is below the threshold for images has no images
   * or another threshold, so neither a refusal nor the loss of recent backups would prevent an
   * eviction.
   *
   * @param history the backups that may go to lift the disk above that threshold
   */
  public long neededForBackup(long databaseBytes, List<StoredBackup> history) {
    long usual = neededForHistory(databaseBytes);
    return free >= share(IMAGES_PERCENT) || toReach(usual, history).isPresent()
        ? usual
        : needed(databaseBytes, share(NODE_PERCENT));
  }

  /** The free bytes below which a node thins its history. They include the next backup. */
  public long neededForHistory(long databaseBytes) {
    return needed(databaseBytes, share(IMAGES_PERCENT) + MARGIN);
  }

  /** The first backups whose deletion leaves {@code needed} free; empty if all are too few. */
  public Optional<List<StoredBackup>> toReach(long needed, List<StoredBackup> candidates) {
    if (needed > total) {
      // A disk that cannot be measured has the size 0.
      return Optional.empty();
    }
    long reached = free;
    int count = 0;
    while (reached < needed && count < candidates.size()) {
      reached += candidates.get(count++).bytes();
    }
    return reached < needed ? Optional.empty() : Optional.of(candidates.subList(0, count));
  }

  /** The snapshot and its restored copy, a tenth for growth, and a reserve for others. */
  private static long needed(long databaseBytes, long reserve) {
    return databaseBytes * 22 / 10 + Math.max(reserve, MIN_RESERVE);
  }

  public long share(int percent) {
    return total / 100 * percent;
  }
}
