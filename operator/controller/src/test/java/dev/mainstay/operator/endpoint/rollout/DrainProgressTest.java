package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 holds the virtual IP, and gets the permit. */
class DrainProgressTest {
  private static final String KEEPALIVED = "HAProxyKeepalived";

  private Progress progress;

  @ParameterizedTest(name = "{0}, cordoned: {1}, gone: {2}")
  @CsvSource({
    "HAProxyKeepalived, 1, 1, 2",
    "HAProxyKeepalived, 1 2, 1, 3",
    "HAProxyKeepalived, 1 2 3, 1, 2",
    "HAProxyKeepalived, 1 2 3, 2, 3",
    "KubeVip, 1 2, 1, 3",
    "KubeVip, 1 2 3, 1, 2",
    "KubeVip, 1 2 3, 2, 3"
  })
  void addressGoesToANodeThatStaysAlsoIfAllAreCordoned(
      String provider, String cordoned, String gone, String holder) {
    // Given
    NetworkedCluster cluster = drained(new NetworkedCluster(provider, 3, 1));
    cluster.cordoned = Set.of(cordoned.split(" "));
    cluster.drain = new Drain(Optional.of("1"), Set.of(gone));

    // When
    settle(cluster);

    // Then
    assertThat(cluster.nodes.elected).containsEntry(0, holder);
    assertThat(progress).isEqualTo(Progress.LEFT);
  }

  @Test
  void nodeThatCouldPreemptHasNotBeenLeft() {
    // Given
    var cluster = new NetworkedCluster(KEEPALIVED, 3, 1);
    cluster.fields = ", failover: {preempt: true}";
    settle(cluster);
    cluster.nodes.elected.put(0, "2");
    assertThat(NodeConfig.read(cluster.nodes.written.get("1")).preempts()).isTrue();

    // When
    settle(drained(cluster));

    // Then
    assertThat(progress).isEqualTo(Progress.LEFT);
  }

  @Test
  void drainWaitsUntilTheClientsWereWoken() {
    var _ = drained(new NetworkedCluster(KEEPALIVED, 3, 1)).run();

    assertThat(progress.waiting())
        .singleElement()
        .asString()
        .contains("waiting for clients to reconnect");
  }

  @Test
  void addressStaysIfAllOtherNodesAreGone() {
    NetworkedCluster cluster = drained(new NetworkedCluster(KEEPALIVED, 3, 1));
    cluster.cordoned = Set.of("1", "2", "3");
    cluster.drain = new Drain(Optional.of("1"), Set.of("2", "3"));

    settle(cluster);

    assertThat(progress.waiting()).singleElement().asString().contains("1 still holds");
  }

  @Test
  void everyOtherAgentHasToConfirm() {
    NetworkedCluster cluster = drained(new NetworkedCluster(KEEPALIVED, 3, 1));
    cluster.agents = r -> r.withDrained(r.node().equals("2") ? Set.of("1") : Set.of(), false);

    settle(cluster);

    assertThat(progress.waiting()).singleElement().asString().contains("of 3 still use");
  }

  @Test
  void silentAgentOfAReadyNodeHoldsTheDrain() {
    NetworkedCluster cluster = drained(new NetworkedCluster(KEEPALIVED, 3, 1));
    settle(cluster);
    cluster.agents = r -> r.node().equals("3") ? null : r.withDrained(Set.of("1"), false);

    settle(cluster);

    assertThat(progress.waiting()).anyMatch(why -> why.contains("agent of 3 does not report"));
  }

  @Test
  void singleNodeIsSkippedWithWarnings() {
    settle(drained(new NetworkedCluster(KEEPALIVED, 1, 1)));

    assertThat(progress.waiting()).isEmpty();
    assertThat(String.join(" ", progress.skipped())).contains("only API server", "only 1 can hold");
  }

  @Test
  void pausedEndpointHoldsTheDrain() {
    NetworkedCluster cluster = drained(new NetworkedCluster(KEEPALIVED, 3, 1));
    cluster.fields = ", paused: true";

    settle(cluster);

    assertThat(progress.waiting()).singleElement().asString().contains("spec.paused");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withBgpTheRoutesHaveToBeWithdrawn(boolean withdrawn) {
    // Given
    var builder =
        new SnapshotBuilder(Specs.with("provider: KubeVip, kubeVip: {bgp: {asn: 1, peers: []}}"));
    var announced = new NodeReport.Vrrp(ip("192.0.2.100"), "lo", "MASTER", null, true);
    for (String node : List.of("1", "2")) {
      NodeReport report =
          EndpointSamples.report(node, announced)
              .withDrained(Set.of("1"), withdrawn && node.equals("1"));
      builder.node(node, ip("10.0.0." + node), false).written(node, "").report(node, report);
    }
    EndpointFacts seen = builder.build();

    // When
    progress =
        DrainProgress.of(
            seen, new Outcome(seen.plan(), Rendering.NONE, new RolloutStep.Done(), null), "1");

    // Then
    assertThat(progress.hasLeft()).isEqualTo(withdrawn);
  }

  /** Fails in any reconcile that lets the node go too early. */
  private NetworkedCluster drained(NetworkedCluster cluster) {
    cluster.cordoned = Set.of("1");
    cluster.drain = new Drain(Optional.of("1"), Set.of());
    cluster.agents = report -> report.withDrained(Set.of("1"), false);
    cluster.listener =
        (seen, outcome) -> {
          progress = DrainProgress.of(seen, outcome, "1");
          if (progress.equals(Progress.LEFT)) {
            assertThat(cluster.nodes.elected).doesNotContainValue("1");
            assertThat(cluster.nodes.written.get("1")).doesNotContain("preempt_delay");
          }
        };
    return cluster;
  }

  private static void settle(NetworkedCluster cluster) {
    var _ = cluster.run();
    cluster.forgetSwitchover();
    var _ = cluster.run();
  }
}
