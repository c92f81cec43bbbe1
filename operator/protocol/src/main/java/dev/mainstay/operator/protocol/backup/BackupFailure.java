package dev.mainstay.operator.protocol.backup;

/**
 * Why a step of a backup pod failed.
 *
 * @param message the cause and the remedy; at most {@link #MAX_MESSAGE} characters of it are kept
 */
public record BackupFailure(Cause cause, String message) {
  /** Kubernetes keeps 3 KiB of a container's result if the pod has four containers. */
  public static final int MAX_MESSAGE = 800;

  public BackupFailure {
    message = message.length() <= MAX_MESSAGE ? message : message.substring(0, MAX_MESSAGE);
  }

  /** Each is the reason of a condition. */
  public enum Cause {
    DISK_FULL,
    SAVE_FAILED,
    RESTORE_FAILED,
    DATA_DIFFERS,
    OFFSITE_FAILED
  }
}
