package dev.mainstay.operator.pool;

import dev.mainstay.api.v1alpha1.AddressPool;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.processing.GroupVersionKind;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the rounds of the pools with the metrics of a reconciler, and backs off while they fail. */
final class Rounds {
  private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);
  static final Duration WHILE_BUSY = Duration.ofSeconds(1);

  /** Also the longest backoff. MainstayReconcileErrors needs more than 10 failures in 15 min. */
  private static final Duration AT_REST = Duration.ofSeconds(30);

  private final Metrics metrics;
  private Duration backoff = WHILE_BUSY;
  private String lastError = "";

  /**
   * The result of a round that ran to its end.
   *
   * @param busy whether something is left that no event will remind of
   * @param refusal a write that failed, and is logged already
   */
  record Outcome(boolean busy, Optional<? extends RuntimeException> refusal) {}

  Rounds(Metrics metrics) {
    this.metrics = metrics;
  }

  /** Runs one round. Returns the time until the next one, unless something changes before. */
  Duration run(Supplier<Outcome> round) {
    var execution = new Execution(round);
    Duration pause = AT_REST;
    try {
      var _ = metrics.timeControllerExecution(execution);
      backoff = WHILE_BUSY;
      lastError = "";
    } catch (Exception e) {
      if (execution.outcome.isEmpty()) {
        log(e);
      }
      pause = backoff;
      backoff = Duration.ofMillis(Math.min(2 * backoff.toMillis(), AT_REST.toMillis()));
    }
    // One refused pool must not slow down the others.
    return execution.outcome.filter(Outcome::busy).isPresent() ? WHILE_BUSY : pause;
  }

  private void log(Exception error) {
    if (!Thread.currentThread().isInterrupted() && !error.toString().equals(lastError)) {
      LOG.warn("the pools were not reconciled; retrying", error);
    }
    lastError = error.toString();
  }

  private static final class Execution implements Metrics.ControllerExecution<Outcome> {
    private final Supplier<Outcome> round;
    private Optional<Outcome> outcome = Optional.empty();

    Execution(Supplier<Outcome> round) {
      this.round = round;
    }

    @Override
    public Outcome execute() {
      Outcome result = round.get();
      outcome = Optional.of(result);
      if (result.refusal().isPresent()) {
        throw result.refusal().get();
      }
      return result;
    }

    @Override
    public String name() {
      return "reconcile";
    }

    @Override
    public String controllerName() {
      return "addresspool";
    }

    @Override
    public String successTypeName(Outcome result) {
      return "resource";
    }

    @Override
    public ResourceID resourceID() {
      return new ResourceID("all");
    }

    /** Prometheus' registry drops a series whose label names differ from those of the others. */
    @Override
    public Map<String, Object> metadata() {
      return Map.of(Constants.RESOURCE_GVK_KEY, GroupVersionKind.gvkFor(AddressPool.class));
    }
  }
}
