package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.endpoint.Plans.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.api.v1alpha1.KubeVip.Lease;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.PassLeases;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.vrrp.dataplane.NodeAgent;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What runs when kube-vip moves the virtual IPs. */
class KubeVipProviderTest {

  private final KubeVipProvider provider =
      new KubeVipProvider("kube-vip:v1.2.1", new Lease(15, 10, 2));

  @Test
  void agentLearnsWhichNodesShareTheirClients() throws IOException {
    // Given
    EndpointPlan plan = plan("virtualIPs: [{address: 192.0.2.100}]", 3);

    // When
    Map<String, String> texts = NodeTexts.of(plan, 7, NodeConfigs.NONE, Map.of(), 23_800, 0);

    // Then
    Golden.of("children", "kube-vip-three-nodes").expect("cp-1.conf", texts.get("cp-1"));
  }

  @Test
  void kubeVipRunsBesideNodeAgent() throws IOException {
    // Given
    Golden golden = Golden.of("children", "kube-vip");
    EndpointPlan plan = plan("virtualIPs: [{address: 192.0.2.100}]", 1);

    // When
    Map<String, String> texts = NodeTexts.of(plan, 7, NodeConfigs.NONE, Map.of(), 23_800, 0);
    Map<Component, Workload> workloads = provider.workloads(plan, texts, Plans.settings());

    // Then
    golden.expect("cp-1.conf", texts.get("cp-1"));
    golden.expect(
        "vip.yaml",
        Serialization.asYaml(Workload.of(NodeAgent.daemonSet(Plans.settings())).daemonSet()));
    for (Map.Entry<Component, Workload> workload : workloads.entrySet()) {
      golden.expect(
          workload.getKey().text() + ".yaml",
          Serialization.asYaml(workload.getValue().daemonSet()));
    }
    golden.expectNoOtherFiles();
  }

  @Test
  void eachNetworkHasItsOwnLease() {
    // Given
    EndpointPlan plan =
        plan(
            "virtualIPs: [{address: 192.0.2.100}, {address: 198.51.100.100}, {address: 192.0.2.101}]",
            2);

    // Then
    assertThat(leases(plan, Map.of()))
        .containsExactly(
            "vip-0-eth0 mainstay-main-vip-0 192.0.2.100,192.0.2.101",
            "vip-1-eth1 mainstay-main-vip-1 198.51.100.100");
  }

  @Test
  void nodesWithOtherNamesOfTheInterfaceUseTheSameLease() {
    // Given
    EndpointPlan plan =
        plan(
            "virtualIPs: [{address: 192.0.2.100}]",
            node("1", "eth0", "eth1"),
            node("2", "Net_0", "eth1"));

    // Then
    assertThat(leases(plan, Map.of()))
        .satisfiesExactly(
            other -> assertThat(other).endsWith(" mainstay-main-vip-0 192.0.2.100"),
            first -> assertThat(first).isEqualTo("vip-0-eth0 mainstay-main-vip-0 192.0.2.100"));
  }

  /** Otherwise a second node would get the addresses by the other Lease. */
  @Test
  void leaseKeepsItsNumberWhenAnotherNetworkIsRemoved() {
    // Given
    EndpointPlan before =
        plan("virtualIPs: [{address: 192.0.2.100}, {address: 198.51.100.100}]", 2);

    // When
    Map<String, String> written = NodeTexts.of(before, 1, NodeConfigs.NONE, Map.of(), 0, 0);
    EndpointPlan after = plan("virtualIPs: [{address: 198.51.100.100}]", 2);

    // Then
    assertThat(leases(after, written))
        .containsExactly("vip-1-eth1 mainstay-main-vip-1 198.51.100.100");
  }

  /** The node may have the Lease of the other network as well, and keeps that. */
  @Test
  void switchoverPassesOnlyLeaseOfItsAddress() {
    // Given
    EndpointPlan plan = plan("virtualIPs: [{address: 192.0.2.100}, {address: 198.51.100.100}]", 2);
    Map<String, String> texts = NodeTexts.of(plan, 1, NodeConfigs.NONE, Map.of(), 0, 0);
    var run =
        new SwitchoverRun(
            "cp-2", List.of("cp-1"), List.of("198.51.100.100"), "Requested", "", null, null, null);

    // When
    Optional<RolloutStep> step =
        provider.release("main", state(texts, Group.nodes(plan, texts)), run);

    // Then
    assertThat(step)
        .contains(
            new PassLeases(
                Map.of("mainstay-main-vip-1", Map.of("cp-1", "vip-1-eth1 of cp-1")),
                "cp-2",
                15,
                2));
  }

  private static RolloutState state(
      Map<String, String> texts, Map<Component, Set<String>> holding) {
    Map<String, RolloutState.Node> nodes = new TreeMap<>();
    texts.forEach(
        (node, text) ->
            nodes.put(
                node,
                new RolloutState.Node(true, true, Optional.of(ConfigHash.of(text)), "", Set.of())));
    List<RolloutState.Pod> pods = new ArrayList<>();
    for (Component component : holding.keySet()) {
      for (String node : holding.get(component)) {
        String name = component.text() + " of " + node;
        pods.add(new RolloutState.Pod(component, node, name, "", true, true, false, ""));
      }
    }
    return new RolloutState(
        "ControlPlaneEndpoint main",
        Map.of(),
        Map.of(),
        Set.of(),
        Map.of(),
        pods,
        nodes,
        Set.of("cp-1"),
        Set.of("cp-1"),
        "",
        Map.of(),
        Map.of(),
        "",
        NodeConfigs.read(texts),
        NodeConfigs.read(texts),
        holding);
  }

  private List<String> leases(EndpointPlan plan, Map<String, String> written) {
    Map<Component, Workload> all =
        new TreeMap<>(
            provider.workloads(
                plan,
                NodeTexts.of(plan, 2, NodeConfigs.read(written), Map.of(), 0, 0),
                Plans.settings()));
    return all.entrySet().stream()
        .map(
            workload -> {
              Map<String, String> env = environment(workload.getValue());
              return "%s %s %s"
                  .formatted(
                      workload.getKey().text(),
                      String.valueOf(env.get("vip_leasename")).replace("mainstay-system/", ""),
                      env.get("address"));
            })
        .toList();
  }

  private static Map<String, String> environment(Workload workload) {
    PodSpec pod = workload.daemonSet().getSpec().getTemplate().getSpec();
    return pod.getContainers().getFirst().getEnv().stream()
        .filter(env -> env.getValue() != null)
        .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
  }

  /** Each node has eth0 and eth1. */
  private static EndpointPlan plan(String fields, int count) {
    var nodes = IntStream.rangeClosed(1, count).mapToObj(i -> node("" + i, "eth0", "eth1"));
    return plan(fields, nodes.toArray(NodeFacts[]::new));
  }

  private static EndpointPlan plan(String fields, NodeFacts... nodes) {
    return Plans.first(Specs.of(fields + ", provider: KubeVip"), List.of(nodes));
  }
}
