package dev.mainstay.operator.backup.etcd;

import java.io.IOException;

/** One of etcd's programs has failed. The message quotes its error output. */
public final class ProgramException extends IOException {
  private static final long serialVersionUID = 1L;

  ProgramException(String message) {
    super(message);
  }

  /** Whether the revision that was asked for is no longer there. */
  public boolean compacted() {
    return String.valueOf(getMessage()).contains("revision has been compacted");
  }
}
