package dev.mainstay.operator.runtime.pages;

import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.ControlPlaneComponent;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;

/** Where scheduler and controller manager run, as a metric. It needs no API server. */
public final class ComponentMetrics {
  private final MultiGauge up;

  public ComponentMetrics(MeterRegistry registry) {
    up =
        MultiGauge.builder("mainstay.component.up")
            .description("1 while the component runs on the node; NaN if unknown.")
            .register(registry);
  }

  /** Called before each scrape. */
  public void refresh(ComponentHealth health) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (String node : health.nodes().keySet()) {
      for (ControlPlaneComponent component : ControlPlaneComponent.values()) {
        double value =
            switch (health.runs(component, node)) {
              case TRUE -> 1;
              case FALSE -> 0;
              case UNKNOWN -> Double.NaN;
            };
        rows.add(MultiGauge.Row.of(Tags.of("component", component.text(), "node", node), value));
      }
    }
    up.register(rows, true);
  }
}
