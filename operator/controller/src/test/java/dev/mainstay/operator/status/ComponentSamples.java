package dev.mainstay.operator.status;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the health of components from words. */
public final class ComponentSamples {
  private ComponentSamples() {}

  /** {@code states}: of this component on cp-1, cp-2 and so on. The other one is up everywhere. */
  public static ComponentHealth of(ControlPlaneComponent component, String states) {
    Map<String, Map<ControlPlaneComponent, ComponentState>> nodes = new HashMap<>();
    for (String state : states.split(" +", -1)) {
      nodes.put(
          "cp-" + (nodes.size() + 1),
          Stream.of(ControlPlaneComponent.values())
              .collect(
                  Collectors.toMap(
                      c -> c,
                      c -> c == component ? ComponentState.valueOf(state) : ComponentState.UP)));
    }
    return new ComponentHealth(nodes);
  }

  public static ComponentHealth schedulers(String states) {
    return of(ControlPlaneComponent.SCHEDULER, states);
  }
}
