package dev.mainstay.operator.runtime;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of all resources and their age as metrics. They are read from the resources, so
 * there are none while this replica reaches no API server.
 */
final class ConditionMetrics {
  private final MultiGauge conditions;
  private final MultiGauge times;

  ConditionMetrics(MeterRegistry registry) {
    conditions =
        MultiGauge.builder("mainstay.condition")
            .description("1 for the present status and reason of each condition of a resource.")
            .register(registry);
    times =
        MultiGauge.builder("mainstay.status.timestamp")
            .baseUnit("seconds")
            .description("When the leader last checked what the status of a resource says.")
            .register(registry);
  }

  /** Called before each scrape. */
  void refresh(Collection<ControlPlaneEndpoint> endpoints, Collection<EtcdTopology> topologies) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (ControlPlaneEndpoint endpoint : endpoints) {
      add(rows, endpoint, endpoint.getStatus() == null ? null : endpoint.getStatus().conditions());
    }
    for (EtcdTopology topology : topologies) {
      add(rows, topology, topology.getStatus() == null ? null : topology.getStatus().conditions());
    }
    conditions.register(rows, true);
    times.register(
        Stream.concat(
                endpoints.stream()
                    .flatMap(
                        e ->
                            time(
                                e,
                                Optional.ofNullable(e.getStatus())
                                    .map(s -> s.probe())
                                    .map(p -> p.time()))),
                topologies.stream()
                    .flatMap(
                        t ->
                            time(
                                t,
                                Optional.ofNullable(t.getStatus())
                                    .map(s -> s.probe())
                                    .map(p -> p.time()))))
            .toList(),
        true);
  }

  /** Every replica has it, because it matters most when none of them leads. */
  private static Stream<MultiGauge.Row<?>> time(HasMetadata resource, Optional<String> time) {
    Tags tags = Tags.of("kind", resource.getKind(), "name", resource.getMetadata().getName());
    try {
      return time.map(Instant::parse).stream()
          .map(at -> MultiGauge.Row.of(tags, at.getEpochSecond()));
    } catch (DateTimeException e) {
      return Stream.empty(); // somebody edited the status, and the leader replaces the time
    }
  }

  private static void add(
      List<MultiGauge.Row<?>> rows, HasMetadata resource, @Nullable List<Condition> all) {
    for (Condition condition : all == null ? List.<Condition>of() : all) {
      rows.add(
          MultiGauge.Row.of(
              Tags.of(
                  "kind",
                  resource.getKind(),
                  "name",
                  resource.getMetadata().getName(),
                  "type",
                  condition.type(),
                  "status",
                  condition.status(),
                  "reason",
                  condition.reason()),
              1));
    }
  }
}
