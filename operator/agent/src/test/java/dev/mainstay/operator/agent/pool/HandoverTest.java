package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.agent.pool.PoolNetwork.NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.pool.Impairment;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.ServicePort;
import dev.mainstay.operator.testing.Seeded;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An address leaves an impaired node if another is better. All times are simulated. */
class HandoverTest {
  private PoolNetwork net;

  @BeforeEach
  void createNodes(@TempDir Path root) throws IOException {
    net = new PoolNetwork(root);
  }

  @ParameterizedTest
  @CsvSource({
    "NO_RULES, 4",
    "NO_FORWARDING, 4",
    "PROXY_UNHEALTHY, 4",
    "NETWORK_UNAVAILABLE, 4",
    "OLD_PORTS, 5",
    "PROXY_SILENT, 28",
    "OLD_CONFIGURATION, 28",
    "NODE_DELETED, 5",
    "CORDONED, 5"
  })
  void addressMovesToABetterNodeAndNotBack(Impairment fault, int seconds) throws IOException {
    // Given
    net.start();

    // When
    impair("a", fault);
    net.run(seconds * 1000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");

    // When
    repair("a");
    net.run(5000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");
    assertThat(net.node("a").isReleased()).isTrue();
    assertThat(net.reports.get("a").problem()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "NO_RULES, .*rules are missing.*",
    "NO_FORWARDING, .*ip_forward.*",
    "PROXY_UNHEALTHY, .*unhealthy.*",
    "NETWORK_UNAVAILABLE, .*NetworkUnavailable.*",
    "PROXY_SILENT, .*10256.*",
    "NODE_DELETED, ''",
    "CORDONED, ''"
  })
  void faultOfAllNodesMovesNothingAndIsReported(Impairment fault, String text) throws IOException {
    // Given
    net.start();
    impair("a", fault);
    net.run(1000);

    // When
    impair("b", fault);
    impair("c", fault);
    net.run(35_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");
    PoolReport report = net.reports.get("a");
    assertThat(report.problem()).matches(text).isEqualTo(report.addresses().getFirst().detail());
  }

  @Test
  void configurationThatReachesNoNodeMovesNothing() throws IOException {
    // Given
    net.start();
    net.withoutKubelet.addAll(NAMES);

    // When
    impair("a", Impairment.OLD_PORTS);
    net.run(35_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");
    assertThat(net.reports.get("a").problem()).contains("kubelet");
  }

  @Test
  void lateConfigurationWithTheSamePortsMovesNothing() throws IOException {
    // Given
    net.start();

    // When
    impair("a", Impairment.OLD_CONFIGURATION);
    net.run(19_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");
  }

  @Test
  void filterThatKeepsOldPortsMovesTheAddress() throws IOException {
    // Given
    net.start();
    net.node("a").node.refusedInput = "443";

    // When
    addPort();
    net.run(5000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");
  }

  @Test
  void newPortDoesNotWaitForASilentProxy() throws IOException {
    // Given
    net.start();
    impair("a", Impairment.PROXY_SILENT);

    // When
    addPort();
    net.run(5000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");
  }

  @Test
  void withoutTheApiOnlyAFaultMovesTheAddress() throws IOException {
    // Given
    net.start();
    net.operatorRuns = false;
    net.requests = 0;

    // When
    net.run(35_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");
    assertThat(net.requests).as("healthy nodes ask nobody").isZero();

    // When
    impair("a", Impairment.NO_RULES);
    net.run(4000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");
  }

  @Test
  void rollOutOfKubeProxyMovesNothing() throws IOException {
    // Given
    net.start();

    // When
    for (String name : NAMES) {
      impair(name, Impairment.PROXY_SILENT);
      net.run(20_000);
      repair(name);
    }

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");
  }

  @ParameterizedTest
  @CsvSource({"none", "replacement", "iptables-legacy", "nftables"})
  void otherServiceProxiesAreNoFault(String proxy) throws IOException {
    // Given
    for (String name : NAMES) {
      PoolNode one = net.node(name);
      one.node.chains.clear();
      switch (proxy) {
        case "none" -> one.proxyAnswers.clear();
        case "replacement" -> one.proxyAnswers.put(10256, new Answer(200, "{}"));
        case "iptables-legacy" -> one.proc("net/ip_tables_names", "filter\nnat\n");
        default -> one.node.chains.add("kube-proxy services");
      }
    }

    // When
    net.start();
    net.run(30_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");
    assertThat(net.reports.values()).map(PoolReport::problem).containsOnly("");

    // When
    net.cordoned.add("a");
    net.run(5000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");
  }

  @ParameterizedTest
  @CsvSource({"NO_RULES", "PROXY_UNHEALTHY", "CORDONED"})
  void impairedNodeLeavesANewAddressToOthers(Impairment fault) throws IOException {
    // Given
    impair("a", fault);

    // When
    net.start();

    // Then
    assertThat(net.history).containsExactly("b");
    assertThat(net.holders).containsExactly("b");
  }

  @ParameterizedTest
  @CsvSource({"PROXY_UNHEALTHY", "CORDONED"})
  void lastLivingNodeTakesTheAddress(Impairment fault) throws IOException {
    // Given
    impair("c", fault);
    net.start();

    // When
    net.off.addAll(List.of("a", "b"));
    net.run(5000);
    net.history.clear();
    net.run(10_000);

    // Then
    assertThat(net.holders).containsExactly("c");
    assertThat(net.history).isEmpty();
  }

  @Test
  void cordonedNodeRemainsTheOnlyStandby() throws IOException {
    // Given
    net.start();
    net.off.add("c");

    // When
    net.cordoned.add("a");
    net.run(7000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");
    assertThat(net.node("a").isReleased()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"PROXY_UNHEALTHY, b", "NO_RULES, b", "CORDONED, a"})
  void withoutReportsOnlyLostTrafficMovesTheAddress(Impairment fault, String holder)
      throws IOException {
    // Given
    net.portOpen = false;
    net.start();

    // When
    impair("a", fault);
    net.run(5000);

    // Then
    assertThat(net.holders).containsExactly(holder);
    assertThat(net.node("a").isReleased()).isEqualTo(holder.equals("a"));
  }

  @Seeded(8)
  void afterRandomFaultsTheAddressRestsOnOneOfTheBestNodes(int seed) throws IOException {
    // Given
    var random = new Random(seed);
    var kinds =
        List.copyOf(
            EnumSet.complementOf(
                EnumSet.of(
                    Impairment.OLD_CONFIGURATION, Impairment.OLD_PORTS, Impairment.NO_READY_POD)));
    var severity = new HashMap<>(Map.of("a", -1, "b", -1, "c", -1));
    net.start();

    // When
    for (int i = 0; i < 6; i++) {
      String name = NAMES.get(random.nextInt(3));
      int kind = random.nextInt(-1, kinds.size());
      repair(name);
      if (kind >= 0) {
        impair(name, kinds.get(kind));
      }
      severity.put(name, kind);
      net.run(100 * random.nextInt(30));
    }
    net.run(30_000);
    net.history.clear();
    net.run(25_000);

    // Then
    assertThat(net.holders).map(severity::get).containsExactly(Collections.min(severity.values()));
    assertThat(net.history).isEmpty();
  }

  @Test
  void kubeProxyThatHasNeverAnsweredIsNotWaitedFor() throws IOException {
    // Given
    impair("a", Impairment.PROXY_SILENT);

    // When
    net.start();

    // Then
    assertThat(net.holders).containsExactly("b");
  }

  private void impair(String name, Impairment fault) throws IOException {
    PoolNode one = net.node(name);
    switch (fault) {
      case CORDONED -> net.cordoned.add(name);
      case NETWORK_UNAVAILABLE -> net.networkUnavailable.add(name);
      case NODE_DELETED ->
          one.proxyAnswers.put(10256, new Answer(503, "{\"nodeEligible\": false}"));
      case PROXY_UNHEALTHY ->
          one.proxyAnswers.put(10256, new Answer(503, "{\"nodeEligible\": true}"));
      case PROXY_SILENT -> one.proxyAnswers.clear();
      case NO_FORWARDING -> one.proc("sys/net/ipv4/ip_forward", "0\n");
      case NO_RULES -> one.node.chains.clear();
      case OLD_CONFIGURATION -> {
        net.withoutKubelet.add(name);
        net.cordoned.add("c");
      }
      case OLD_PORTS -> {
        net.withoutKubelet.add(name);
        addPort();
      }
      case NO_READY_POD -> throw new IllegalArgumentException("only with the policy Local");
    }
  }

  private void addPort() {
    net.use =
        new Use(
            PoolNode.ADDRESS,
            List.of(ServicePort.of("80/TCP"), ServicePort.of("443/TCP")),
            List.of());
  }

  private void repair(String name) throws IOException {
    List.of(net.cordoned, net.networkUnavailable, net.withoutKubelet)
        .forEach(all -> all.remove(name));
    PoolNode one = net.node(name);
    one.proxyAnswers.put(10256, PoolNetwork.HEALTHY);
    one.node.chains.addAll(PoolNetwork.RULES);
    one.proc("sys/net/ipv4/ip_forward", "1\n");
  }
}
