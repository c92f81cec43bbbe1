package dev.mainstay.operator.agent.backends;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the agent of cp-1 does while a node has the permit. */
class DrainWatchTest {
  private static final NodeReport ANNOUNCING =
      new NodeReport(
          "cp-1",
          List.of(new NodeReport.Vrrp(ConfigBuilder.ADDRESS, "lo", "MASTER", null, true)),
          null,
          Map.of(),
          List.of(),
          List.of(),
          false,
          null);

  private final FakeNode node = new FakeNode();
  private final FakeLoadBalancers balancers = new FakeLoadBalancers();
  private Set<String> down = Set.of();
  private ExcludedNodes excluded = ExcludedNodes.NONE;
  private Set<IpAddress> lossy = Set.of();
  private EndpointAgentContext machine;
  private ReplicaSource<LeavingNodes> source;
  private ApiServers servers;
  private DrainWatch watch;
  private ExclusionWatch exclusions;

  @BeforeEach
  void drainSecondNode(@TempDir Path run) throws IOException {
    ConfigBuilder.kubeVip("192.0.2.100", "lo").activate(run);
    machine = node.machine(run);
    startAgent();
    replicaSays("drained cp-2");
    run(1000);
  }

  @ParameterizedTest(name = "down: {0}; excluded: {1}")
  @CsvSource({
    "-, -, true",
    "cp-2, -, true",
    "cp-1, -, true",
    "cp-1 cp-3, -, false",
    "cp-1, cp-3, false"
  })
  void serverIsOutOnlyWhileAnotherOneServes(String failed, String foreign, boolean out) {
    down = Set.of(failed.split(" "));
    excluded = new ExcludedNodes(Set.of(foreign));

    run(1000);

    assertThat(balancers.drained).isEqualTo(out ? Set.of("cp-2") : Set.of());
    assertThat(report().drained()).containsExactlyElementsOf(balancers.drained);
  }

  @ParameterizedTest(name = "down: {0}; excluded: {1}")
  @CsvSource({"-, -, true", "cp-1 cp-2, -, false", "cp-1, cp-2, false", "-, cp-3, false"})
  void lossyServerIsOutOnlyWhileAnotherOneServes(String failed, String foreign, boolean out) {
    replicaSays("");
    lossy = Set.of(ip("192.0.2.13"));
    down = Set.of(failed.split(" "));
    excluded = new ExcludedNodes(Set.of(foreign));

    run(1000);

    assertThat(balancers.drained).isEqualTo(out ? Set.of("cp-3") : Set.of());
    assertThat(balancers.ended.contains("cp-3")).isEqualTo(out || foreign.equals("cp-3"));
  }

  @Test
  void serverKeepsItsConnectionsUntilAnotherOneHasAnswered() {
    balancers.ended.clear();
    balancers.answer = "";
    startAgent();

    run(5000);
    assertThat(balancers.drained).containsExactly("cp-2");
    assertThat(balancers.ended).isEmpty();
    assertThat(report().drained()).isEmpty();

    balancers.answer = "HTTP/1.1 401 Unauthorized";
    run(1000);
    assertThat(balancers.ended).containsExactly("cp-2");
    assertThat(report().drained()).containsExactly("cp-2");
  }

  @Test
  void excludedServerDoesNotBecomeTheLastResort() {
    excluded = new ExcludedNodes(Set.of("cp-2"));

    run(2000);

    assertThat(balancers.disabled).containsExactly("cp-2");
    assertThat(report().drained()).containsExactly("cp-2");
  }

  @Test
  void serverStaysOutWhenAgentAndLoadBalancersRestart() {
    balancers.drained.clear();
    startAgent();

    run(1000);

    assertThat(balancers.drained).containsExactly("cp-2");
  }

  @Test
  void frozenLoadBalancerConfirmsNothing() {
    balancers.frozen = true;

    run(1000);

    assertThat(report().drained()).isEmpty();
  }

  @Test
  void serverComesBackWithThePermit() {
    replicaSays("a line of a later version");

    run(1000);

    assertThat(balancers.drained).isEmpty();
  }

  @Test
  void drainOutlastsARestartOfTheReplicasButNotTheirRemoval() {
    node.answers.clear();

    run(ReplicaSource.KEEP_MILLIS / 2);
    assertThat(balancers.drained).containsExactly("cp-2");

    run(ReplicaSource.KEEP_MILLIS);
    assertThat(balancers.drained).isEmpty();
  }

  @Test
  void routesAreWithdrawnOnlyWhileAnotherNodeAnnounces() {
    replicaSays("drained cp-1\nannounced 192.0.2.100");
    run(1000);
    assertThat(balancers.routes).isFalse();
    assertThat(report().held()).as("before kube-vip has noticed").isNotEmpty();

    run(DrainWatch.WITHDRAWAL_MILLIS);
    assertThat(report().held()).isEmpty();

    replicaSays("drained cp-1");
    run(1000);
    assertThat(balancers.routes).isTrue();
    assertThat(report().held()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "mainstay-leaving 1\ndrained cp-2\n", "mainstay-leaving 2\nend\n"})
  void otherPageIsNoAnswer(String page) {
    assertThat(LeavingNodes.parse(page)).isEmpty();
  }

  private void startAgent() {
    source = ReplicaSource.leaving(machine, 9430, balancers::backends);
    servers = new ApiServers(machine, balancers, Runnable::run);
    watch = new DrainWatch(machine, balancers, servers);
    exclusions = new ExclusionWatch(machine, servers, self -> {});
  }

  private void replicaSays(String lines) {
    node.answers.put(
        "127.0.0.1:9430/leaving",
        "HTTP/1.1 200 OK\r\n\r\nmainstay-leaving 1\n" + lines + "\nend\n");
  }

  private NodeReport report() {
    return watch.addTo(ANNOUNCING);
  }

  private void run(int millis) {
    for (int passed = 0; passed < millis; passed += 1000) {
      servers.update(new BackendStates(balancers.backends(), down, true));
      exclusions.step(excluded);
      watch.step(source.next(), lossy);
      servers.enforce();
      node.sleep(1000);
    }
  }
}
