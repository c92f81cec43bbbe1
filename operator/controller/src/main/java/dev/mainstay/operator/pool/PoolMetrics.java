package dev.mainstay.operator.pool;

import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.report.PoolState;
import dev.mainstay.operator.status.ConditionStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The metrics of the pools. Only the leader has them. */
public final class PoolMetrics {
  private final MeterRegistry registry;
  private final MultiGauge addresses;
  private final MultiGauge holders;
  private final MultiGauge pending;

  public PoolMetrics(MeterRegistry registry) {
    this.registry = registry;
    addresses =
        MultiGauge.builder("mainstay.pool.addresses")
            .description("Addresses of a pool that are used or free.")
            .register(registry);
    holders =
        MultiGauge.builder("mainstay.pool.address.holders")
            .description("Number of nodes that hold an assigned address.")
            .register(registry);
    pending =
        MultiGauge.builder("mainstay.pool.pending.services")
            .description("Services that do not have their requested address.")
            .register(registry);
  }

  public void show(List<PoolState> states, int pendingServices) {
    List<MultiGauge.Row<?>> counts = new ArrayList<>();
    List<MultiGauge.Row<?>> held = new ArrayList<>();
    for (PoolState state : states) {
      Tags pool = Tags.of("pool", state.pool().name());
      var _ = failovers(state.pool());
      counts.add(MultiGauge.Row.of(pool.and("state", "used"), state.users().size()));
      counts.add(MultiGauge.Row.of(pool.and("state", "free"), state.free()));
      state.holdings().stream()
          .filter(
              holding ->
                  !state.pool().borrows() && holding.line().status() != ConditionStatus.UNKNOWN)
          .forEach(
              h ->
                  held.add(
                      MultiGauge.Row.of(
                          pool.and("address", h.address().toString()), h.holders().size())));
    }
    addresses.register(counts, true);
    holders.register(held, true);
    pending.register(List.of(MultiGauge.Row.of(Tags.empty(), pendingServices)), true);
  }

  Counter failovers(Pool pool) {
    return Counter.builder("mainstay.pool.failovers")
        .description("Moves of a pool's addresses that this replica has seen as the leader.")
        .tag("pool", pool.name())
        .register(registry);
  }

  void clear() {
    Stream.of(addresses, holders, pending).forEach(gauge -> gauge.register(List.of(), true));
  }
}
