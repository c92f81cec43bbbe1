package dev.mainstay.operator.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.dataplane.OperandSettings;
import dev.mainstay.operator.pool.dataplane.PoolDaemonSet;
import dev.mainstay.operator.pool.plan.ServicePods;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster has the nodes n11 to n22, unless a test changes that. */
class NodeChooserTest {
  private static final String LAN = "addresses: [192.0.2.200-192.0.2.209]";

  private final SimulatedPools sim = new SimulatedPools().pool("lan", LAN);
  private final PoolSurroundings around = sim.around;

  NodeChooserTest() {
    around.nodes.clear();
    IntStream.rangeClosed(11, 22).forEach(number -> around.node(number, true, true));
  }

  @Test
  void poolIsReadyOnEightOf500NodesInAllZones() {
    // Given
    around.nodes.clear();
    for (int i = 0; i < 500; i++) {
      String address = "198.18.%d.%d".formatted(i / 125, 1 + i % 125);
      node(100 + i, address, Map.of("topology.kubernetes.io/zone", "z" + i / 125), "");
    }

    // When
    sim.pool("lan", LAN + ", interface: eth0").settle();

    // Then
    assertThat(chosen()).isEqualTo("100 101 225 226 350 351 475 476");
    assertThat(sim.status("lan").conditions())
        .anyMatch(c -> c.type().equals("Ready") && c.status().equals("True"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cordoned", "not ready", "no network", "windows"})
  void unfitNodeIsPassedOver(String state) {
    node(
        11,
        "192.0.2.21",
        Map.of("kubernetes.io/os", state.equals("windows") ? state : "linux"),
        state);

    assertThat(chosen()).isEqualTo("12 13 14 15 16 17 18 19");
  }

  @ParameterizedTest
  @CsvSource({
    "local=web,          11 12 13 14 15 16 21 22",
    "local=web pool=lan, 11 12 13 14 15 16 21 22",
    "local=web pool=dmz, 11 12 13 14 15 16 17 18",
    "pool=lan,           11 12 13 14 15 16 17 18"
  })
  void newPoolPrefersThePodsOfItsLocalServices(String service, String expected) {
    sim.service("web", service);
    pods("web", "n21 n22");

    assertThat(chosen()).isEqualTo(expected);
    assertThat(sim.replacements).isEmpty();
  }

  /** A new leader knows as much as one after an upgrade. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void newLeaderKeepsTheNodesThoughABetterOneExists(boolean configMapLost) {
    // Given
    PoolConfig before = sim.settle().config("lan");
    node(10, "192.0.2.20", Map.of("topology.kubernetes.io/zone", "other"), "");

    // When
    sim.changeLeader();
    if (configMapLost) {
      sim.loseConfigMap("lan");
    }

    // Then
    assertThat(sim.settle().config("lan")).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          KUBELET, AGENT, SECONDS, NODES
          false,   false, 299,     11 12 13 14 15 16 17 18
          false,   false, 300,     11 13 14 15 16 17 18 19
          false,   true,  900,     11 12 13 14 15 16 17 18
          true,    false, 900,     11 12 13 14 15 16 17 18
          """)
  void nodeIsReplacedWhenDownForFiveMinutes(
      boolean kubelet, boolean agent, int seconds, String expected) {
    // Given
    sim.settle();

    // When
    around.node(12, true, kubelet);
    if (!agent) {
      around.silent.add("n12");
    }
    pass(seconds);

    // Then
    assertThat(chosen()).isEqualTo(expected);
  }

  @Test
  void twoShortOutagesDoNotAddUp() {
    sim.settle();
    for (int i = 0; i < 2; i++) {
      around.kill(12);
      pass(200);
      revive(12);
    }

    assertThat(sim.replacements).isEmpty();
  }

  @Test
  void replacementRestartsNoPodAndLastsWhenTheNodeReturns() {
    // Given
    Workload before = workload();
    around.kill(12);
    pass(300);
    PoolConfig replaced = sim.config("lan");

    // When
    revive(12);

    // Then
    assertThat(sim.config("lan")).isEqualTo(replaced);
    assertThat(workload().templateHash()).isEqualTo(before.templateHash());
    assertThat(workload().daemonSet().toString())
        .contains("[n19]", "OnDelete")
        .doesNotContain("[n12]");
    assertThat(sim.replacements)
        .containsExactly(
            "AddressPool lan: node n12 is replaced by n19, because it has been down for 5 minutes.");
  }

  @Test
  void secondDeadNodeWaitsForTheFirstSuccessor() {
    // Given
    sim.settle();
    List.of(12, 13).forEach(around::kill);
    around.silent.add("n19");
    pass(300);
    String waiting = chosen();

    // When
    revive(19);

    // Then
    assertThat(waiting).isEqualTo("11 13 14 15 16 17 18 19");
    assertThat(sim.config("lan").speakers()).hasSize(8).contains("n19", "n20");
  }

  @ParameterizedTest
  @CsvSource({"19, 11 12 13 14 15 16 17 18", "20, 11 14 15 16 17 18 19"})
  void deadNodeWithoutSuccessorLeavesOnlyIfItBlocksAJoin(int firstDeadSpare, String expected) {
    sim.settle();
    IntStream.concat(IntStream.of(12, 13), IntStream.rangeClosed(firstDeadSpare, 22))
        .forEach(around::kill);
    pass(300);

    assertThat(chosen()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "n21,     11 12 13 14 15 16 17 21",
    "n21 n22, 11 12 13 14 15 16 17 21",
    "n12 n21, 11 12 13 14 15 16 17 18",
    "unknown, 11 12 13 14 15 16 17 18"
  })
  void localServiceGetsANodeOnlyIfItHasNone(String nodes, String expected) {
    sim.service("web", "local=web").settle();
    pods("web", nodes);

    assertThat(chosen()).isEqualTo(expected);
  }

  @Test
  void noServiceLosesItsOnlyNodeToAnother() {
    sim.settle();
    for (int i = 11; i <= 19; i++) {
      sim.service("s" + i, "local=web");
      pods("s" + i, "n" + i);
    }

    assertThat(chosen()).isEqualTo("11 12 13 14 15 16 17 18");
  }

  @Test
  void nodeInAnotherSubnetGivesItsPlaceBack() {
    // Given
    sim.service("web", "local=web").settle();
    node(21, "198.51.100.21", Map.of(), "");
    pods("web", "n21");

    // When
    pass(300);
    pass(600);

    // Then
    assertThat(chosen()).isEqualTo("11 12 13 14 15 16 17 18");
    assertThat(sim.replacements).hasSize(2).last().asString().contains("n21", "unable to join");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          addresses: [192.0.2.210-213]  | 0 | 192.0.2.210-213
          addresses: [192.0.2.21]       | 0 | node n11
          addresses: [10.96.0.5]        | 0 | Service range
          controlPlaneEndpoint: main    | 0 | ValidatingAdmissionPolicy
          addresses: [198.51.100.1]     | 8 | no node has an interface
          addresses: [192.0.2.200], nodeSelector: {matchExpressions: [{key: lb, operator: In, values: [a, b]}]} | 0 | {lb In [a, b]}
          """)
  void invalidNewPoolHasPodsOnlyIfAgentsMustFindTheFault(String spec, int pods, String cause) {
    // Given
    around.serveVirtualIp("192.0.2.100");
    around.guarded = false;

    // When
    var status = sim.pool("lan", spec).settle().status("lan");

    // Then
    assertThat(status.nodes()).hasSize(pods);
    assertThat(status.conditions())
        .anyMatch(c -> c.type().equals("Stalled") && c.message().contains(cause));
  }

  @Test
  void poolThatWasValidKeepsItsPods() {
    String before = chosen();
    sim.pool("lan", "addresses: [192.0.2.210-213]");

    assertThat(chosen()).isEqualTo(before);
  }

  @Test
  void poolOfAnEndpointKeepsItsPodsWithoutThePolicy() {
    // Given
    around.serveVirtualIp("192.0.2.100");
    sim.pool("lan", "controlPlaneEndpoint: main").settle();

    // When
    around.guarded = false;

    // Then
    assertThat(chosen()).isEqualTo("11 12 13 14 15 16 17 18");
  }

  /** The numbers of the nodes with a pod, once the pool is at rest. */
  private String chosen() {
    return sim.settle().status("lan").nodes().stream()
        .map(node -> node.name().substring(1))
        .collect(Collectors.joining(" "));
  }

  private Workload workload() {
    var settings = new OperandSettings("mainstay-system", "image", List.of(), "");
    return PoolDaemonSet.of(sim.settle().capacity("lan").nodes(), new PoolSlot(0), settings);
  }

  private void pass(int seconds) {
    sim.settle().time.pass(Duration.ofSeconds(seconds));
    sim.settle();
  }

  private void revive(int number) {
    around.node(number, true, true);
    around.silent.remove("n" + number);
    sim.settle();
  }

  private void pods(String service, String nodes) {
    Set<String> names = Set.of(nodes.split(" ", -1));
    around.pods.put("shop/" + service, new ServicePods(names, names));
  }

  private void node(int number, String address, Map<String, String> labels, String state) {
    around.nodes.put(
        "n" + number,
        new Node(
            "n" + number,
            labels,
            List.of(IpAddress.of(address)),
            List.of(address),
            List.of(),
            state.equals("cordoned"),
            !state.equals("not ready"),
            state.equals("no network")));
  }
}
