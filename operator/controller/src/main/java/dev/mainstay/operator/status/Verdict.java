package dev.mainstay.operator.status;

import java.util.Comparator;
import java.util.List;

/**
 * The result of a check. Hold may pass without help (condition Reconciling); for Reject a human
 * must change something (condition Stalled).
 */
public sealed interface Verdict {
  record Allow() implements Verdict {}

  /** Wait. The message says for what. */
  record Hold(Reason reason, String message) implements Verdict {}

  /** Stop. The message names the object, the field, its value and the remedy. */
  record Reject(Reason reason, String message) implements Verdict {}

  /**
   * Returns a Reject if there is one, else a Hold, else Allow. Among equals it returns the first,
   * so the order of the list decides which one is reported.
   */
  static Verdict strictest(List<Verdict> verdicts) {
    return verdicts.stream().min(Comparator.comparingInt(Verdict::leniency)).orElse(new Allow());
  }

  private static int leniency(Verdict verdict) {
    return switch (verdict) {
      case Reject r -> 0;
      case Hold h -> 1;
      case Allow a -> 2;
    };
  }
}
