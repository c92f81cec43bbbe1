package dev.mainstay.operator.etcd.drain;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.status.Timestamps;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The drain guard's status as metrics. There are none without the guard. For one thread. */
public final class GuardMetrics {
  private final MultiGauge guarded;
  private final MultiGauge permit;
  private final MultiGauge waiting;
  private @Nullable GuardStatus shown;

  public GuardMetrics(MeterRegistry registry) {
    guarded =
        MultiGauge.builder("mainstay.etcd.drain.guarded")
            .description("1 if a drain of the node has to wait for the operator, 0 if not")
            .register(registry);
    permit =
        MultiGauge.builder("mainstay.etcd.drain.permit")
            .description("1 for the node that may be drained now")
            .register(registry);
    waiting =
        MultiGauge.builder("mainstay.etcd.drain.waiting.timestamp.seconds")
            .description("When the drain of a node began to wait")
            .register(registry);
  }

  /** {@code status}: null without the guard. */
  public void show(@Nullable GuardStatus status) {
    if (Objects.equals(status, shown)) {
      return;
    }
    shown = status;
    if (status == null) {
      List.of(guarded, permit, waiting).forEach(gauge -> set(gauge, Stream.empty()));
      return;
    }
    set(guarded, Stream.concat(nodes(status.guarded(), 1), nodes(status.unguarded(), 0)));
    set(
        permit,
        Stream.ofNullable(status.permit())
            .map(p -> Row.of(Tags.of("node", p.node(), "step", p.step()), 1)));
    set(
        waiting,
        status.waiting().stream()
            .map(w -> Row.of(Tags.of("node", w.node(), "reason", w.reason()), seconds(w.since()))));
  }

  private static void set(MultiGauge gauge, Stream<Row<?>> rows) {
    gauge.register(rows.toList(), true);
  }

  private static Stream<Row<?>> nodes(List<String> names, int value) {
    return names.stream().map(node -> Row.of(Tags.of("node", node), value));
  }

  private static double seconds(String time) {
    return Timestamps.parse(time).map(t -> (double) t.getEpochSecond()).orElse(Double.NaN);
  }
}
