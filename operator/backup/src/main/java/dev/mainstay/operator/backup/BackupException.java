package dev.mainstay.operator.backup;

import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;

/** A step has failed. The message goes into a condition, so it names the cause and a remedy. */
public final class BackupException extends Exception {
  private static final long serialVersionUID = 1L;

  private final Cause kind;

  public BackupException(Cause kind, String message) {
    super(message);
    this.kind = kind;
  }

  public BackupException(Cause kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public BackupFailure failure() {
    return new BackupFailure(kind, String.valueOf(getMessage()));
  }
}
