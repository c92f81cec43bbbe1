package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.rollout.NetworkedNodes.address;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.Timer;
import dev.mainstay.operator.endpoint.keepalived.KeepalivedProvider;
import dev.mainstay.operator.endpoint.kubevip.KubeVipProvider;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.NetworkedNodes.Cable;
import dev.mainstay.operator.endpoint.rollout.NextStep.RolloutMemory;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.SwitchoverText;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Carries out the steps of the real planner, providers and {@link NextStep} on {@link
 * NetworkedNodes}. It fails when a step interrupts an address that another node could have taken.
 */
final class NetworkedCluster {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String HAPROXY = "haproxy.cfg";

  /** More than any time that the operator waits before it acts. */
  private static final int QUIET_STEPS = 12;

  final NetworkedNodes nodes;

  /** Networks whose address the spec has. */
  final List<Integer> wanted = new ArrayList<>();

  String provider;
  String version = "v1";

  /** Further fields of the spec, each after a comma. */
  String fields = "";

  Set<String> cordoned = Set.of();
  Drain drain = Drain.NONE;

  /** Changes each report; null makes the agent silent. */
  UnaryOperator<NodeReport> agents = report -> report;

  /** Gets each reconcile before its step is carried out. */
  BiConsumer<EndpointFacts, Outcome> listener = (seen, outcome) -> {};

  private final Map<Component, String> templates = new TreeMap<>();
  private Allocation allocation = new Allocation(0, Map.of());
  private ControlPlaneEndpointStatus status;
  private long nanos;
  private final RolloutMemory memory = new RolloutMemory(() -> nanos, new Timer(() -> nanos));

  /** A cluster in which the address of every network is rolled out. */
  NetworkedCluster(String provider, int nodes, int networks) {
    this.provider = provider;
    this.nodes = new NetworkedNodes(nodes, networks);
    IntStream.range(0, networks).forEach(wanted::add);
    assertThat(run()).last().isEqualTo(new RolloutStep.Done());
  }

  /** Reconciles until nothing changes any more. Returns the steps that did, and the last one. */
  List<RolloutStep> run() {
    List<RolloutStep> steps = new ArrayList<>();
    for (int quiet = 0; steps.size() < 200; ) {
      RolloutStep step = reconcile();
      quiet = step.isPassive() ? quiet + 1 : 0;
      if (quiet == 0 || quiet == QUIET_STEPS) {
        steps.add(step);
      }
      if (quiet == QUIET_STEPS) {
        return steps;
      }
    }
    throw new AssertionError("does not end: " + steps);
  }

  /** The snapshots' clock stands still, so this stands for the time after a switchover. */
  void forgetSwitchover() {
    status = null;
  }

  private RolloutStep reconcile() {
    nanos += Duration.ofSeconds(2).toNanos();
    nodes.elect();
    EndpointFacts seen = snapshot();
    EndpointPlan plan = seen.plan();
    allocation = plan.allocation();
    Provider program =
        provider.equals("KubeVip")
            ? new KubeVipProvider("kube-vip:v1.2.1", seen.spec().kubeVip().lease())
            : new KeepalivedProvider();
    Map<Component, String> next = new TreeMap<>();
    Component.COMMON.forEach(component -> next.put(component, version));
    if (provider.equals("KubeVip")) {
      wanted.forEach(network -> next.put(NetworkedNodes.kubeVip(network), version));
    }
    var rendering = new Rendering(HAPROXY, ServerList.NONE, program.texts(seen, plan));
    Outcome outcome =
        new NextStep(program, seen, memory, plan, rendering, next)
            .after(new Verdict.Allow(), Set.of());
    status =
        JSON.convertValue(
            Collections.singletonMap("switchover", outcome.switchover()),
            ControlPlaneEndpointStatus.class);
    listener.accept(seen, outcome);
    play(outcome.step());
    return outcome.step();
  }

  private void play(RolloutStep step) {
    switch (step) {
      case RolloutStep.Apply a -> {
        if (templates.put(a.component(), version) == null) {
          nodes.names.forEach(node -> nodes.start(a.component(), node, version));
        }
      }
      case RolloutStep.Remove r -> remove(r.component());
      case EndPredecessor e -> e.components().forEach(this::remove);
      case RolloutStep.ReplacePod r -> {
        wanted.forEach(network -> assertThat(interrupts(r, network)).as("%s", r).isFalse());
        nodes.start(r.component(), r.node(), templates.get(r.component()));
      }
      case RolloutStep.WriteConfig w -> {
        nodes.written.put(w.node(), w.text());
        if (SwitchoverText.takes(w.text()) && NodeConfig.read(w.text()).runsVrrp()) {
          wanted.stream()
              .filter(network -> status.switchover().run().addresses().contains(address(network)))
              .forEach(network -> pass(network, w.node()));
        }
      }
      case PassLeases p -> p.pods().forEach((lease, pods) -> pass(lease, pods.keySet(), p));
      default -> assertThat(step.isPassive() || step instanceof RolloutStep.HandOver).isTrue();
    }
  }

  private boolean interrupts(RolloutStep.ReplacePod step, int network) {
    Component mover =
        nodes.runsKeepalived(step.node(), network)
            ? Component.VIP
            : NetworkedNodes.kubeVip(network);
    return step.component().equals(mover)
        && nodes.has(step.node(), network)
        && nodes.online(network).size() > 1
        && !nodes.split.contains(network);
  }

  private void pass(String lease, Set<String> from, PassLeases step) {
    int network = Integer.parseInt(lease.substring(lease.lastIndexOf('-') + 1));
    String holder = nodes.elected.get(network);
    if (from.contains(holder)) {
      Component component = NetworkedNodes.kubeVip(network);
      pass(network, step.successor());
      nodes.start(component, holder, templates.get(component));
    }
  }

  private void pass(int network, String to) {
    assertThat(nodes.online(network)).as("nodes on network %d", network).contains(to);
    nodes.elected.put(network, to);
  }

  private void remove(Component component) {
    templates.remove(component);
    nodes.pods.remove(component);
  }

  private EndpointFacts snapshot() {
    List<String> addresses = wanted.stream().map(n -> "{address: " + address(n) + "}").toList();
    ControlPlaneEndpointSpec spec =
        Specs.of("provider: %s, virtualIPs: %s".formatted(provider, addresses) + fields);
    var seen = new SnapshotBuilder(spec).status(status).allocation(allocation).drain(drain);
    for (String node : nodes.names) {
      seen.node(node, ip("10.0.0." + node), cordoned.contains(node))
          .report(node, agents.apply(nodes.report(node, HAPROXY)));
    }
    nodes.written.forEach(seen::written);
    templates.forEach(
        (component, template) -> {
          seen.daemonSet(component, daemonSet(template));
          nodes.pods.get(component).forEach((node, its) -> seen.pod(pod(component, node, its)));
          if (component.further()) {
            int network = component.network();
            seen.lease(ip(address(network)), nodes.elected.getOrDefault(network, ""));
          }
        });
    return seen.build();
  }

  private static DaemonSet daemonSet(String template) {
    return new DaemonSetBuilder()
        .withNewSpec()
        .withNewTemplate()
        .withNewMetadata()
        .addToAnnotations(Labels.CONFIG_HASH, template)
        .endMetadata()
        .endTemplate()
        .endSpec()
        .build();
  }

  private Pod pod(Component component, String node, String template) {
    boolean crashed =
        component.further() && nodes.crashed.contains(new Cable(node, component.network()));
    String name = String.join("-", component.text(), node, template);
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withUid(name)
        .withLabels(Labels.operand("main", component.text()))
        .addToAnnotations(Labels.CONFIG_HASH, template)
        .endMetadata()
        .withNewSpec()
        .withNodeName(node)
        .endSpec()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus(crashed ? "False" : "True")
        .withLastTransitionTime(SnapshotBuilder.NOW.toString())
        .endCondition()
        .endStatus()
        .build();
  }
}
