package dev.mainstay.operator.runtime.pages;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.status.Timestamps;
import dev.mainstay.operator.web.ResourceWarning;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The conditions and warnings of all resources, and their age, as metrics. They are read from the
 * resources, so there are none while this replica reaches no API server.
 */
public final class ConditionMetrics {
  private final MultiGauge conditions;
  private final MultiGauge warnings;
  private final MultiGauge times;

  public ConditionMetrics(MeterRegistry registry) {
    conditions =
        MultiGauge.builder("mainstay.condition")
            .description("1 for the current status and reason of each condition of a resource.")
            .register(registry);
    warnings =
        MultiGauge.builder("mainstay.warning")
            .description("1 for each reason in status.warnings of a resource.")
            .register(registry);
    times =
        MultiGauge.builder("mainstay.status.timestamp")
            .baseUnit("seconds")
            .description("When the leader last confirmed the status of a resource.")
            .register(registry);
  }

  /** Called before each scrape. */
  public void refresh(
      Collection<ControlPlaneEndpoint> endpoints,
      Collection<EtcdTopology> topologies,
      Collection<AddressPool> pools) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    List<MultiGauge.Row<?>> checked = new ArrayList<>();
    for (ControlPlaneEndpoint endpoint : endpoints) {
      var status = Optional.ofNullable(endpoint.getStatus());
      status.map(s -> s.conditions()).ifPresent(all -> addConditions(rows, endpoint, all));
      status.map(s -> s.probe()).map(p -> p.time()).ifPresent(at -> addTime(checked, endpoint, at));
    }
    for (EtcdTopology topology : topologies) {
      var status = Optional.ofNullable(topology.getStatus());
      status.map(s -> s.conditions()).ifPresent(all -> addConditions(rows, topology, all));
      status.map(s -> s.probe()).map(p -> p.time()).ifPresent(at -> addTime(checked, topology, at));
    }
    for (AddressPool pool : pools) {
      var status = Optional.ofNullable(pool.getStatus());
      status.map(s -> s.conditions()).ifPresent(all -> addConditions(rows, pool, all));
      status.map(s -> s.probe()).map(p -> p.time()).ifPresent(at -> addTime(checked, pool, at));
    }
    conditions.register(rows, true);
    warnings.register(
        ResourceWarning.all(endpoints, topologies, pools).stream()
            .map(
                one ->
                    Tags.of(
                        "kind", one.kind(), "name", one.name(), "reason", one.warning().reason()))
            .distinct()
            .<MultiGauge.Row<?>>map(tags -> MultiGauge.Row.of(tags, 1))
            .toList(),
        true);
    times.register(checked, true);
  }

  /** Every replica has it, because it matters most when none of them leads. */
  private static void addTime(List<MultiGauge.Row<?>> rows, HasMetadata resource, String time) {
    Timestamps.parse(time)
        .ifPresent(t -> rows.add(MultiGauge.Row.of(tags(resource), t.getEpochSecond())));
  }

  private static void addConditions(
      List<MultiGauge.Row<?>> rows, HasMetadata resource, List<Condition> all) {
    for (Condition c : all) {
      Tags tags = tags(resource).and("type", c.type(), "status", c.status(), "reason", c.reason());
      rows.add(MultiGauge.Row.of(tags, 1));
    }
  }

  private static Tags tags(HasMetadata resource) {
    return Tags.of("kind", resource.getKind(), "name", resource.getMetadata().getName());
  }
}
