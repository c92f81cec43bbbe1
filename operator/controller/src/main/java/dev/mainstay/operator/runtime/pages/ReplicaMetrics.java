package dev.mainstay.operator.runtime.pages;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.BooleanSupplier;

/** Metrics about this replica: whether it leads, and whether it reaches an API server. */
public final class ReplicaMetrics {
  private ReplicaMetrics() {}

  public static void register(
      MeterRegistry registry, BooleanSupplier leading, BooleanSupplier apiReachable) {
    flag(registry, "mainstay.leader", "1 while this replica is the leader.", leading);
    flag(
        registry,
        "mainstay.api.reachable",
        "1 while this replica has a session with an API server.",
        apiReachable);
  }

  /** Registers a gauge that is 1 or 0. */
  static void flag(MeterRegistry registry, String name, String help, BooleanSupplier value) {
    // Passing `value` as the gauge's state object would keep only a weak reference to it, and the
    // gauge would become NaN after a garbage collection.
    Gauge.builder(name, () -> value.getAsBoolean() ? 1 : 0).description(help).register(registry);
  }
}
