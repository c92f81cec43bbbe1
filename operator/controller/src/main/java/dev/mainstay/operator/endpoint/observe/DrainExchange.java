package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.status.NodeTraffic.Progress;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Passes the drain guard's decision to the endpoints' reconciles, and their answers back.
 * Thread-safe.
 */
public final class DrainExchange {
  private final Map<String, Answer> answers = new HashMap<>();
  private Drain drain = Drain.NONE;

  /** {@code at}: the time of the reconcile. */
  public record Answer(Progress progress, Instant at) {}

  public synchronized Drain current() {
    return drain;
  }

  /** Returns whether the decision is another one now. */
  public synchronized boolean change(Drain next) {
    Drain before = drain;
    drain = next;
    if (!drain.permit().equals(before.permit())) {
      answers.clear();
    }
    return !drain.equals(before);
  }

  /** Ignores the answer of a reconcile that began under another permit. */
  public synchronized void put(String endpoint, String node, Answer answer) {
    if (drain.permits(node)) {
      answers.put(endpoint, answer);
    }
  }

  public synchronized Optional<Answer> answer(String endpoint, String node) {
    return drain.permits(node) ? Optional.ofNullable(answers.get(endpoint)) : Optional.empty();
  }
}
