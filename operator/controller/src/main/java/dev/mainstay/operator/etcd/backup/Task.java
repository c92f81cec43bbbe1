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
 */
public record Task(
    BackupOrder order,
    @Nullable String secret,
    @Nullable String request,
    boolean comparing,
    long databaseBytes) {
  /** Slow disks and lines, and the file is read and written several times. */
  private static final long BYTES_PER_SECOND = 1 << 20;

  private static final Duration FIXED = Duration.ofMinutes(10);

  public String node() {
    return order.node();
  }

  /** False if the pod only looks after the folder. */
  public boolean takesBackup() {
    return order.snapshot() != null;
  }

  /** For the whole pod. Its steps have shorter limits of their own. */
  public Duration limit() {
    return FIXED.plusSeconds(
        takesBackup() || secret != null ? databaseBytes / BYTES_PER_SECOND : 0);
  }
}
