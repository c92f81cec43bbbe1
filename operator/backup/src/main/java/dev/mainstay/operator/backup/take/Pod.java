package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.etcd.Etcdctl;
import dev.mainstay.operator.backup.etcd.Programs;
import dev.mainstay.operator.backup.folder.DiskSpace;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Everything that {@link BackupRun} uses of its surroundings.
 *
 * @param tlsFlags of etcdctl for the live members
 * @param nanoTime measures durations, also while the clock jumps
 */
public record Pod(
    Folders folders,
    List<String> tlsFlags,
    Limits limits,
    Disks disks,
    InstantSource clock,
    LongSupplier nanoTime,
    Consumer<String> log) {

  /**
   * See {@link PodLayout}.
   *
   * @param hostPath of the backups on the node, for messages
   */
  public record Folders(
      Path backups,
      String hostPath,
      Path programs,
      Path scratch,
      Path kubernetes,
      Path store,
      Path outbox,
      DataDirectory data,
      Path keptKeys) {}

  /**
   * Time limits.
   *
   * @param request of one request to a live member
   * @param save of the snapshot of an empty database
   * @param restore of each step with the copy of an empty database
   */
  public record Limits(Duration lock, Duration request, Duration save, Duration restore) {
    public static final Limits DEFAULT =
        new Limits(
            Duration.ofSeconds(60),
            Duration.ofSeconds(20),
            Duration.ofSeconds(60),
            Duration.ofSeconds(60));

    /** A fifth of the speed below which etcd warns of a slow snapshot: 20 MB/s. */
    private static final long BYTES_PER_MILLI = 20_000;

    Duration saveOf(long bytes) {
      return save.plusMillis(bytes / BYTES_PER_MILLI);
    }

    Duration restoreOf(long bytes) {
      return restore.plusMillis(bytes / BYTES_PER_MILLI);
    }
  }

  /** Measures the disk that holds a folder. */
  public interface Disks {
    DiskSpace of(Path folder);
  }

  Programs programs() {
    return new Programs(folders.programs(), folders.scratch());
  }

  Etcdctl member(String url) {
    return new Etcdctl(programs(), url, tlsFlags, limits.request());
  }

  long millisSince(long nanos) {
    return Duration.ofNanos(nanoTime.getAsLong() - nanos).toMillis();
  }
}
