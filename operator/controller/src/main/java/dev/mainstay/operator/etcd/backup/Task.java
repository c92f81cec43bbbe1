package dev.mainstay.operator.etcd.backup;

import dev.mainstay.operator.protocol.backup.BackupOrder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What one pod does. It is kept in an annotation of the pod, so that the next leader can read the
 * result.
 *
 * @param secret of the off-site store; null if nothing is sent
 * @param request value of the annotation that this backup answers
 * @param comparing whether the backup is taken only to compare two members
 * @param databaseBytes decides the pod's time limit and memory
 * @param extra whether it is an {@link ExtraBackup}
 * @param joined whether the node's member participates; always true with an external etcd
 */
public record Task(
    BackupOrder order,
    @Nullable String secret,
    @Nullable String request,
    boolean comparing,
    long databaseBytes,
    boolean extra,
    boolean joined) {
  /** Slow disks, and the file is read and written several times. */
  private static final long BYTES_PER_SECOND = 1 << 20;

  /** The slowest line that the sender's own limits accept. */
  private static final long LINE_BYTES_PER_SECOND = 100 << 10;

  private static final long TOOLS_BYTES = 64 << 20;
  private static final Duration FIXED = Duration.ofMinutes(10);

  public String node() {
    return order.node();
  }

  /** False if the pod only looks after the folder. */
  public boolean takesBackup() {
    return order.snapshot() != null;
  }

  /** For the whole pod. Each file is sent and read back. */
  public Duration limit() {
    return localLimit()
        .plusSeconds(
            secret == null ? 0 : 2 * (databaseBytes + TOOLS_BYTES) / LINE_BYTES_PER_SECOND);
  }

  /** For all but the upload. The steps have shorter limits of their own. */
  Duration localLimit() {
    return FIXED.plusSeconds(
        takesBackup() || secret != null ? databaseBytes / BYTES_PER_SECOND : 0);
  }
}
