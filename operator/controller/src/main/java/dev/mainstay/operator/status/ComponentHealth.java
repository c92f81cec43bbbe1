package dev.mainstay.operator.status;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where scheduler and controller manager run, as far as that was seen. Pure.
 *
 * @param nodes all control-plane nodes; the map of one whose replica is silent is empty
 */
public record ComponentHealth(Map<String, Map<ControlPlaneComponent, ComponentState>> nodes) {
  public static final ComponentHealth NONE = new ComponentHealth(Map.of());

  public ComponentHealth {
    nodes = Map.copyOf(nodes);
  }

  /** The same for exactly these nodes. */
  public ComponentHealth on(Set<String> names) {
    return new ComponentHealth(
        names.stream()
            .collect(Collectors.toMap(name -> name, name -> nodes.getOrDefault(name, Map.of()))));
  }

  /** A component that has never answered on any node may have another port, so it is unknown. */
  public ConditionStatus runs(ControlPlaneComponent component, String node) {
    ComponentState state = state(component, node);
    if (state.runs()) {
      return ConditionStatus.TRUE;
    }
    return state.failed() && hasAnswered(component)
        ? ConditionStatus.FALSE
        : ConditionStatus.UNKNOWN;
  }

  /** The components that are seen to run nowhere else, if those in {@code leaving} go down. */
  public List<ControlPlaneComponent> onlyOn(String node, Set<String> leaving) {
    if (nodes.size() < 2) {
      return List.of(); // with an external etcd and no endpoint, a replica knows only its own node
    }
    return Stream.of(ControlPlaneComponent.values())
        .filter(component -> state(component, node).runs())
        .filter(
            component ->
                nodes.keySet().stream()
                    .filter(other -> !other.equals(node) && !leaving.contains(other))
                    .noneMatch(
                        other -> mayReplace(state(component, other), state(component, node))))
        .toList();
  }

  /** A restart may be the beginning of a failure, so it does not replace a program that answers. */
  private static boolean mayReplace(ComponentState other, ComponentState own) {
    return other == ComponentState.UP || other == ComponentState.UNKNOWN || other == own;
  }

  /** The condition ComponentsHealthy. A short restart does not change it. */
  public ConditionResult line() {
    if (nodes.isEmpty()) {
      return ConditionResult.unknown("Scheduler and controller manager have not been checked yet.");
    }
    String counts =
        Stream.of(ControlPlaneComponent.values())
            .map(this::sentence)
            .collect(Collectors.joining(" "));
    if (any(ConditionStatus.FALSE)) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.COMPONENT_DOWN,
          counts
              + " Where one is down, find its container with crictl ps -a, and read crictl logs ID.");
    }
    return any(ConditionStatus.UNKNOWN)
        ? ConditionResult.unknown(counts + " See docs/reasons.md#componentshealthy.")
        : new ConditionResult(ConditionStatus.TRUE, EndpointReason.ALL_ANSWER, counts);
  }

  private String sentence(ControlPlaneComponent component) {
    if (!hasAnswered(component)) {
      return "%s has not been seen on its usual health port on any node."
          .formatted(component.text());
    }
    return "%s runs on %d of %d nodes%s%s."
        .formatted(
            component.text(),
            where(component, ConditionStatus.TRUE).size(),
            nodes.size(),
            clause("; down on ", where(component, ConditionStatus.FALSE)),
            clause("; not known on ", where(component, ConditionStatus.UNKNOWN)));
  }

  private static String clause(String start, List<String> names) {
    return names.isEmpty() ? "" : start + String.join(", ", names);
  }

  private boolean any(ConditionStatus runs) {
    return Stream.of(ControlPlaneComponent.values()).anyMatch(c -> !where(c, runs).isEmpty());
  }

  private List<String> where(ControlPlaneComponent component, ConditionStatus runs) {
    return nodes.keySet().stream().filter(node -> runs(component, node) == runs).sorted().toList();
  }

  private boolean hasAnswered(ControlPlaneComponent component) {
    return nodes.keySet().stream()
        .map(node -> state(component, node))
        .anyMatch(state -> state.runs() || state == ComponentState.DOWN);
  }

  private ComponentState state(ControlPlaneComponent component, String node) {
    return nodes.getOrDefault(node, Map.of()).getOrDefault(component, ComponentState.UNKNOWN);
  }
}
