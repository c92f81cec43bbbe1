package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Node;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The nodes a, b and c. Their pods are new and ready unless a test changes that. */
final class ThreeNodes {
  static final List<String> NAMES = List.of("a", "b", "c");

  final Map<Component, String> templates = newest(Set.of());
  final Map<String, String> written = new TreeMap<>();

  /** By component, nodes whose pod still has the old template. */
  final Map<Component, Set<String>> old = new TreeMap<>();

  /** By component, nodes whose pod is not ready. */
  final Map<Component, Set<String>> broken = new TreeMap<>();

  Set<String> holders = Set.of("a");
  Map<IpAddress, Set<String>> contested = Map.of();

  /** {@code further}: the components that are wanted besides the common ones. */
  RolloutState state(
      Set<Component> further,
      Map<String, Node> nodes,
      String doubt,
      Map<String, String> texts,
      Map<Component, Set<String>> holding) {
    List<Pod> pods =
        templates.keySet().stream().flatMap(c -> NAMES.stream().map(n -> pod(c, n))).toList();
    return new RolloutState(
        "ControlPlaneEndpoint main",
        newest(further),
        templates,
        Set.of(),
        Map.of(),
        pods,
        nodes,
        holders,
        holders,
        doubt,
        contested,
        Map.of(),
        "",
        NodeConfigs.read(texts),
        NodeConfigs.read(written),
        holding);
  }

  private Pod pod(Component component, String node) {
    String template = old.getOrDefault(component, Set.of()).contains(node) ? "old" : "new";
    boolean works = !broken.getOrDefault(component, Set.of()).contains(node);
    return new Pod(
        component, node, component.text() + "-" + node, template, works, works, false, "");
  }

  private static Map<Component, String> newest(Set<Component> further) {
    Map<Component, String> templates = new TreeMap<>();
    Component.COMMON.forEach(component -> templates.put(component, "new"));
    further.forEach(component -> templates.put(component, "new"));
    return templates;
  }
}
