package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.Plans.settings;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.dataplane.NodeAgent;
import dev.mainstay.operator.vrrp.plan.Component;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeavingNodesTest {
  private long nanos;
  private final LeavingNodes leaving = new LeavingNodes(() -> nanos);

  /** cp-2 has lost its label and its configuration. The Node of cp-3 was deleted. */
  @ParameterizedTest(name = "agent: {0}, after {1} s: {2}")
  @CsvSource({
    "has the address, 29, true",
    "has the address, 30, false",
    "silent, 29, true",
    "silent, 30, false",
    "has left, 1, false"
  })
  void podsStayUntilTheAgentHasLeftOrTheTimeIsOver(String agent, int seconds, boolean stay) {
    // Given
    EndpointFacts seen =
        new SnapshotBuilder(Specs.with(""))
            .node("cp-1", ip("192.0.2.11"), false)
            .otherNode("cp-2", "192.0.2.12")
            .daemonSet(Component.VIP, NodeAgent.daemonSet(settings("cp-1", "cp-2", "cp-3")))
            .build();
    LeavingNodes.Agents agents =
        (address, port) ->
            (address + ":" + port).equals("192.0.2.12:9444") ? report(agent) : Optional.empty();
    leaving.keepPods(settings("cp-1"), seen, agents);

    // When
    nanos += Duration.ofSeconds(seconds).toNanos();

    // Then
    assertThat(leaving.keepPods(settings("cp-1"), seen, agents))
        .isEqualTo(stay ? settings("cp-1", "cp-2") : settings("cp-1"));
  }

  private static Optional<NodeReport> report(String agent) {
    var holding = new NodeReport.Vrrp(ip("192.0.2.100"), "lo", "MASTER", null, true);
    return switch (agent) {
      case "silent" -> Optional.empty();
      case "has left" -> Optional.of(EndpointSamples.report("cp-2"));
      default -> Optional.of(EndpointSamples.report("cp-2", holding));
    };
  }
}
