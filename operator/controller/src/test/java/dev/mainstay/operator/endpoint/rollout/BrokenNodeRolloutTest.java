package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.protocol.report.PartialFailure;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 holds the virtual IP. Node 2 has a partial failure, and its Node is Ready. */
class BrokenNodeRolloutTest {
  private final NetworkedCluster cluster = new NetworkedCluster("HAProxyKeepalived", 3, 1);
  private Progress progress;

  private void breakSecondNode(String state) {
    if (state.equals("muted")) {
      cluster.nodes.deaf.add("2");
    }
    cluster.agents =
        report -> {
          boolean itself = report.node().equals("2");
          var failure = new PartialFailure(ip("10.0.0.2"), itself, "loses packets");
          return itself && state.equals("silent")
              ? null
              : report.withPartialFailures(List.of(failure)).withDrained(cluster.cordoned, false);
        };
  }

  @ParameterizedTest(name = "{0}, drain of node {1}")
  @CsvSource({
    "standby, 2, 1",
    "muted, 2, 1",
    "silent, 2, 1",
    "standby, 1, 3",
    "muted, 1, 3",
    "silent, 1, 3"
  })
  void drainEndsWithTheAddressOnAHealthyNode(String state, String drained, String holder) {
    // Given
    breakSecondNode(state);
    cluster.cordoned = Set.of(drained);
    cluster.drain = new Drain(Optional.of(drained), Set.of());
    cluster.listener = (seen, outcome) -> progress = DrainProgress.of(seen, outcome, drained);

    // When
    var _ = cluster.run();
    cluster.forgetSwitchover();
    var _ = cluster.run();

    // Then
    assertThat(cluster.nodes.elected).containsEntry(0, holder);
    assertThat(progress).isEqualTo(Progress.LEFT);
  }

  @ParameterizedTest(name = "{0}, pods of {1}")
  @CsvSource({"standby, v1", "muted, v1", "standby, v2"})
  void newConfigurationReachesTheDemotedNode(String state, String version) {
    // Given
    breakSecondNode(state);
    String before = cluster.nodes.written.get("2");
    cluster.fields = ", failover: {profile: Relaxed}";
    cluster.version = version;

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps).last().isEqualTo(new RolloutStep.Done());
    assertThat(cluster.nodes.written.get("2")).isNotEqualTo(before);
    assertThat(cluster.nodes.elected).doesNotContainValue("2");
  }
}
