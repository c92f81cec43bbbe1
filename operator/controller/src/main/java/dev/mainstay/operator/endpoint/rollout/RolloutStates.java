package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.HolderViews;
import dev.mainstay.operator.endpoint.facts.Holders;
import dev.mainstay.operator.endpoint.facts.PodFacts;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Makes a {@link RolloutState} from the snapshot. */
final class RolloutStates {
  private final EndpointFacts facts;
  private final Map<Component, String> templates;
  private final Rendering rendering;
  private final RolloutReadiness fitness;
  private final Map<Component, Set<String>> holding;
  private final Holders served;
  private final Holders movable;

  RolloutStates(
      EndpointFacts facts,
      Map<Component, String> templates,
      Rendering rendering,
      RolloutReadiness fitness,
      Map<Component, Set<String>> holding,
      NetworkFaults faults) {
    this.served = faults.served(facts.holders());
    this.movable = faults.movable(facts.holders());
    this.holding = holding;
    this.facts = facts;
    this.templates = templates;
    this.rendering = rendering;
    this.fitness = fitness;
  }

  /**
   * The state for starting the agents. While no agent reports, the holders of the addresses are
   * unknown.
   */
  RolloutState agents(Set<Component> damaged) {
    Map<Component, String> vip = new HashMap<>(templates);
    vip.keySet().retainAll(Set.of(Component.VIP));
    return state(vip, damaged, "", Map.of(), Map.of(), Map.of());
  }

  RolloutState all(Set<Component> damaged) {
    return state(
        templates,
        damaged,
        // A new address has no holder before its configuration is written.
        movable.doubt(facts::isConfigured).map(ConditionResult::message).orElse(""),
        movable.contested(),
        owned(),
        rendering.nodes());
  }

  private RolloutState state(
      Map<Component, String> wantedTemplates,
      Set<Component> damaged,
      String doubt,
      Map<IpAddress, Set<String>> contested,
      Map<IpAddress, List<String>> owned,
      Map<String, String> wantedConfigs) {
    List<RolloutState.Pod> pods = facts.pods().stream().flatMap(this::pod).toList();
    Map<String, RolloutState.Node> nodes = new HashMap<>();
    facts.nodes().forEach((name, n) -> nodes.put(name, node(name, n, pods)));
    return new RolloutState(
        "ControlPlaneEndpoint " + facts.name(),
        wantedTemplates,
        liveTemplates(),
        damaged,
        facts.refusals(),
        pods,
        nodes,
        movable.nodes(),
        served.soleNodes(),
        doubt,
        contested,
        owned,
        managed(),
        NodeConfigs.read(wantedConfigs),
        facts.nodeConfigs(),
        holding);
  }

  /**
   * Virtual IPs that a node has without keepalived. Empty while a kube-vip may have an address,
   * because then all nodes start together when kube-vip stops.
   */
  private Map<IpAddress, List<String>> owned() {
    Map<IpAddress, List<String>> owned = new HashMap<>();
    if (facts.former().kubeVip() != null || facts.runsFurther()) {
      return owned;
    }
    for (HolderViews views : served.views()) {
      Set<String> nodes = facts.former().of(views.address());
      if (!nodes.isEmpty() && views.claims().isEmpty()) {
        String answers = views.holder().orElse("");
        owned.put(
            views.address(),
            nodes.stream().sorted(Comparator.comparing(n -> !n.equals(answers))).toList());
      }
    }
    return owned;
  }

  private String managed() {
    String node = facts.former().kubeVip();
    return node == null
        ? ""
        : ("ControlPlaneEndpoint %s: kube-vip on node %s has the virtual IP. keepalived is ready on"
                + " the nodes, and takes it as soon as kube-vip has stopped on all of them:"
                + " docs/migrate.md#from-kube-vip has the commands.")
            .formatted(facts.name(), node);
  }

  private Map<Component, String> liveTemplates() {
    Map<Component, String> live = new TreeMap<>();
    facts
        .daemonSets()
        .forEach(
            (component, set) -> {
              Map<String, String> marks =
                  set.getSpec().getTemplate().getMetadata().getAnnotations();
              String hash = marks == null ? null : marks.get(Labels.CONFIG_HASH);
              live.put(component, hash == null ? "" : hash);
            });
    return live;
  }

  private RolloutState.Node node(String name, Node node, List<RolloutState.Pod> pods) {
    NodeObservation observation = facts.view().nodes().get(name);
    Optional<NodeReport.Config> config =
        Optional.ofNullable(observation).flatMap(s -> s.fresh(facts.now())).map(NodeReport::config);
    Set<Component> overdue = new TreeSet<>();
    for (Component component : templates.keySet()) {
      boolean proven =
          pods.stream()
              .filter(
                  p -> p.component().equals(component) && p.node().equals(name) && !p.deleting())
              .anyMatch(RolloutState.Pod::proven);
      boolean expected = RolloutState.runsOn(name, component, holding);
      boolean out =
          expected && facts.daemonSets().containsKey(component) && node.runsHostPods() && !proven;
      if (fitness.overdue(name, component, out)) {
        overdue.add(component);
      }
    }
    return new RolloutState.Node(
        node.runsHostPods(),
        fitness.unfit(name).isEmpty(),
        config.map(NodeReport.Config::hash),
        config.map(NodeReport.Config::refused).orElse(""),
        overdue);
  }

  private Stream<RolloutState.Pod> pod(Pod pod) {
    String node = pod.getSpec().getNodeName();
    return Component.of(pod).filter(c -> node != null).stream()
        .map(
            component -> {
              Optional<String> start = PodFacts.readyStart(pod);
              String doubt =
                  start
                      .map(s -> fitness.unproven(pod, s, component, node))
                      .orElseGet(() -> PodFacts.trouble(pod));
              return new RolloutState.Pod(
                  component,
                  node,
                  pod.getMetadata().getName(),
                  RolloutReadiness.template(pod),
                  start.isPresent(),
                  start.isPresent() && doubt.isEmpty(),
                  pod.getMetadata().getDeletionTimestamp() != null,
                  doubt);
            });
  }
}
