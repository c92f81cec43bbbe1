package dev.mainstay.operator.kube;

import dev.mainstay.operator.status.RootCause;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an endless loop alive: an error in its body is logged and not thrown. For one thread. */
public final class LoopGuard {
  private static final Logger LOG = LoggerFactory.getLogger(LoopGuard.class);

  private final String loop;
  private String lastError = "";

  /** {@code loop}: what the loop does, for the log. */
  public LoopGuard(String loop) {
    this.loop = loop;
  }

  /**
   * Runs the body once. Returns false after an error; the same error is logged only once in a row.
   */
  public boolean run(Runnable body) {
    String error = "";
    try {
      body.run();
    } catch (RuntimeException e) {
      error = described(e);
    }
    if (!error.isEmpty() && !error.equals(lastError)) {
      LOG.atError()
          .addKeyValue("name", loop)
          .addKeyValue("error", error)
          .log("periodic task failed; retrying at the next interval");
    }
    lastError = error;
    return error.isEmpty();
  }

  /** Class, place and cause of the error. */
  static String described(RuntimeException e) {
    return e.getClass().getName()
        + Arrays.stream(e.getStackTrace()).findFirst().map(at -> " at " + at).orElse("")
        + ": "
        + RootCause.of(e);
  }
}
