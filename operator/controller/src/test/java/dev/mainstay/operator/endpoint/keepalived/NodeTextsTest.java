package dev.mainstay.operator.endpoint.keepalived;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.haproxy.HaproxyRenderer;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTextsTest {
  @ParameterizedTest
  @CsvSource({
    "'', '', 3, true, 252",
    "'', '', 2, false, 254",
    "'', 'preempt: true', 3, false, 254",
    "'', 'detectPartialFailures: false', 3, false, 254",
    "'preferredNode: cp-1', '', 3, false, 254"
  })
  void holderRisesUnlessTheSpecChoosesOne(
      String vip, String failover, int nodes, boolean rises, int priority) {
    // Given
    var spec =
        Specs.of(
            "virtualIPs: [{address: 192.0.2.100, %s}], failover: {%s}".formatted(vip, failover));
    var plan = Plans.of(spec, Plans.instance(IpAddress.of("192.0.2.100"), 51, nodes, false));

    // When
    NodeConfig written = NodeTexts.config(plan, "cp-1", 1, plan.timing());

    // Then
    assertThat(written.vrrp().getFirst().rises()).isEqualTo(rises);
    assertThat(written.vrrp().getFirst().priority()).isEqualTo(priority);
    assertThat(NodeConfig.read(written.text()).vrrp()).isEqualTo(written.vrrp());
  }

  @Test
  void advertisementIntervalIsAtMostHalvedInOneStep() {
    // Given
    Map<String, String> written = NodeTexts.of(plan("Relaxed"), 1, NodeConfigs.NONE, true);
    List<Integer> intervals = new ArrayList<>();

    // When
    for (int generation = 2; generation < 8; generation++) {
      written = NodeTexts.of(plan("Fast"), generation, NodeConfigs.read(written), true);
      intervals.add(interval(written.get("cp-1")));
    }

    // Then
    assertThat(intervals).containsExactly(500, 250, 130, 70, 50, 50);
  }

  @Test
  void slowerProfileIsUsedAtOnce() {
    // Given
    Map<String, String> written = NodeTexts.of(plan("Fast"), 1, NodeConfigs.NONE, true);

    // When
    Map<String, String> next = NodeTexts.of(plan("Relaxed"), 2, NodeConfigs.read(written), false);

    // Then
    assertThat(interval(next.get("cp-2"))).isEqualTo(1000);
  }

  @Test
  void newGenerationAloneChangesNoFile() {
    // Given
    Map<String, String> written = NodeTexts.of(plan("Balanced"), 1, NodeConfigs.NONE, true);

    // When
    Map<String, String> next = NodeTexts.of(plan("Balanced"), 2, NodeConfigs.read(written), true);

    // Then
    assertThat(next).isEqualTo(written);
  }

  @Test
  void cordonedNodeDoesNotPreempt() {
    // Given
    List<NodeFacts> nodes = List.of(node("1", true), node("2", false));

    // When
    Map<String, String> texts =
        NodeTexts.of(plan("failover: {preempt: true}", nodes), 1, NodeConfigs.NONE, true);

    // Then
    assertThat(texts.get("cp-1")).contains("nopreempt").doesNotContain("preempt_delay");
    assertThat(texts.get("cp-2")).contains("preempt_delay").doesNotContain("nopreempt");
  }

  /**
   * A node with a strict reverse path filter drops packets whose source address belongs to another
   * network.
   */
  @Test
  void vrrpOfSecondNetworkUsesAddressesOfSecondNetwork() {
    // Given
    List<NodeFacts> nodes =
        List.of(Plans.node("1", "eth0", "eth1"), Plans.node("2", "eth0", "eth1"));
    var spec = Specs.of("virtualIPs: [{address: 192.0.2.100}, {address: 198.51.100.100}]");

    // When
    Map<String, String> texts = NodeTexts.of(Plans.first(spec, nodes), 1, NodeConfigs.NONE, true);

    // Then
    assertThat(texts.get("cp-1").lines().map(String::strip))
        .containsSubsequence(
            "vrrp_instance 192.0.2.100 {",
            "interface eth0",
            "unicast_src_ip 192.0.2.11",
            "192.0.2.12 min_ttl 255",
            "vrrp_instance 198.51.100.100 {",
            "interface eth1",
            "unicast_src_ip 198.51.100.11",
            "198.51.100.12 min_ttl 255");
  }

  /** The API servers listen on port 6443 on all addresses of their nodes. */
  @ParameterizedTest
  @CsvSource({"6443, bind *:9440, true", "7443, bind *:7443, false"})
  void loadBalancersDoNotListenOnPortOfTheApiServers(int port, String bind, boolean redirected) {
    // Given
    List<NodeFacts> nodes = List.of(node("1", false));

    // When
    EndpointPlan plan = plan("port: " + port, nodes);
    Map<String, String> texts = NodeTexts.of(plan, 1, NodeConfigs.NONE, true);

    // Then
    assertThat(HaproxyRenderer.render(plan)).contains(bind + " ");
    assertThat(texts.get("cp-1").contains("# mainstay redirect port=6443\n")).isEqualTo(redirected);
  }

  @ParameterizedTest
  @CsvSource({"6443, true, true", "6443, false, false", "6443, null, true", "7443, true, false"})
  void redirectPortIsClosedUnlessOpened(int port, String field, boolean closed) {
    // Given
    String spec = "port: %d, loadBalancer: {closeRedirectPort: %s}".formatted(port, field);

    // When
    Map<String, String> texts =
        NodeTexts.of(plan(spec, List.of(node("1", false))), 1, NodeConfigs.NONE, true);

    // Then
    assertThat(texts.get("cp-1").contains("# mainstay close-ipv4\n")).isEqualTo(closed);
    assertThat(texts.get("cp-1")).doesNotContain("close-ipv6");
    String haproxy = HaproxyRenderer.render(plan(spec, List.of(node("1", false))));
    assertThat(haproxy.contains("reject if { dst -f virt@nodes }")).isEqualTo(closed);
  }

  private static int interval(String file) {
    return NodeConfig.read(file).vrrp().getFirst().intervalMillis();
  }

  private static EndpointPlan plan(String profile) {
    return plan(
        "failover: {profile: " + profile + "}",
        Stream.of("1", "2", "3").map(i -> node(i, false)).toList());
  }

  private static EndpointPlan plan(String fields, List<NodeFacts> nodes) {
    return Plans.first(Specs.with(fields), nodes);
  }

  private static NodeFacts node(String i, boolean cordoned) {
    NodeFacts node = Plans.node(i, "eth0");
    return new NodeFacts(node.name(), List.of(node.address()), cordoned, node.agent());
  }
}
