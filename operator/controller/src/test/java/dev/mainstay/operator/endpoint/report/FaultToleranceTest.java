package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.EndpointTargets;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultToleranceTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final IpAddress ADDRESS = ip("192.0.2.100");

  /**
   * Each node is written as its VRRP state, the number of healthy load balancers and the number of
   * backends that it reaches.
   */
  @ParameterizedTest(name = "{0}, losing cp-{1}: {2}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          NODES,                      LOST, SURVIVES
          MASTER23 BACKUP23 BACKUP23, 1,    TRUE
          MASTER23 BACKUP23 BACKUP23, 2,    TRUE
          MASTER22 BACKUP12 silent,   1,    TRUE
          MASTER22 BACKUP12 silent,   3,    TRUE
          MASTER22 BACKUP02 silent,   1,    UNKNOWN
          MASTER22 BACKUP02 FAULT22,  1,    FALSE
          MASTER22 BACKUP02 FAULT22,  2,    TRUE
          MASTER21 BACKUP21 BACKUP21, 1,    FALSE
          MASTER21,                   1,    FALSE
          MASTER22 silent,            1,    UNKNOWN
          silent silent silent,       1,    UNKNOWN
          MASTER23 BACKUP23 BACKUP23, 9,    TRUE
          """)
  void addressSurvivesIfAnotherNodeCanHoldItAndReachesAnApiServer(
      String nodes, int lost, ConditionStatus survives) {
    // Given
    Map<String, NodeObservation> observations = sights(nodes);

    // When
    var outlook =
        FaultTolerance.ifLost("main", view(observations, ADDRESS), "cp-" + lost, Set.of(), NOW);

    // Then
    assertThat(outlook.survives()).isEqualTo(survives);
    assertThat(outlook.message().isEmpty()).isEqualTo(survives == ConditionStatus.TRUE);
  }

  /**
   * All three nodes are ready, but only cp-2 runs the second address. The endpoint's condition and
   * the node's disruption must both reflect that.
   */
  @ParameterizedTest(name = "losing {0}: {1}")
  @CsvSource({"cp-1, TRUE", "cp-2, FALSE", "cp-3, TRUE"})
  void nodeIsNeededIfNoOtherRunsOneOfItsAddresses(String lost, ConditionStatus survives) {
    // Given
    IpAddress second = ip("198.51.100.100");
    Map<String, NodeObservation> observations = sights("MASTER23 BACKUP23 BACKUP23");
    observations.put("cp-2", sight("cp-2", "BACKUP23", ADDRESS, second));

    // When
    ConditionStatus disruption =
        FaultTolerance.ifLost("main", view(observations, ADDRESS, second), lost, Set.of(), NOW)
            .survives();
    ConditionResult condition = FaultTolerance.of(snapshot(observations, ADDRESS, second), false);

    // Then
    assertThat(disruption).isEqualTo(survives);
    assertThat(condition.status()).isEqualTo(ConditionStatus.FALSE);
    assertThat(condition.message()).contains("a failure of cp-2 cannot be tolerated now");
  }

  @ParameterizedTest(name = "losing {0}: {1}")
  @CsvSource({"cp-1, FALSE", "cp-2, TRUE"})
  void cordonedNodeIsNoSuccessor(String lost, ConditionStatus survives) {
    // Given
    Map<String, NodeObservation> observations = sights("MASTER22 BACKUP22");

    // When
    var outlook =
        FaultTolerance.ifLost("main", view(observations, ADDRESS), lost, Set.of("cp-2"), NOW);

    // Then
    assertThat(outlook.survives()).isEqualTo(survives);
  }

  /** For example, somebody added an address of another network, and the resource refuses it. */
  @Test
  void addressThatNoNodeRunsKeepsNoNodeFromFailing() {
    // Given
    IpAddress refused = ip("203.0.113.100");
    Map<String, NodeObservation> observations = sights("BACKUP23 BACKUP23 BACKUP23");

    // When
    ConditionStatus disruption =
        FaultTolerance.ifLost("main", view(observations, ADDRESS, refused), "cp-1", Set.of(), NOW)
            .survives();
    ConditionResult condition = FaultTolerance.of(snapshot(observations, ADDRESS, refused), false);

    // Then
    assertThat(disruption).isEqualTo(ConditionStatus.TRUE);
    assertThat(condition.status()).isEqualTo(ConditionStatus.TRUE);
  }

  @Test
  void listsNodesOfAllEndpoints() {
    // Given
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        var observer = EndpointSamples.observer(threads)) {
      observer.watch(List.of(targets("main", "cp-1", "cp-2"), targets("edge", "cp-2", "lb-1")));

      // When
      Set<String> nodes = new FaultTolerance(observer, Clock.systemUTC()).nodes();

      // Then
      assertThat(nodes).containsExactlyInAnyOrder("cp-1", "cp-2", "lb-1");
    }
  }

  private static EndpointTargets targets(String endpoint, String... nodes) {
    Map<String, IpAddress> addresses = new HashMap<>();
    Stream.of(nodes).forEach(node -> addresses.put(node, ip("127.0.0.1")));
    return new EndpointTargets(endpoint, List.of(), 1, 1, addresses, Map.of(), 0, true);
  }

  @ParameterizedTest
  @CsvSource({"cp-2, MASTER, true", "cp-1, MASTER, false", "cp-2, FAULT, false"})
  void oneOfTwoNodesIsSpareIfItsApiServerIsTheOneThatIsDown(
      String down, String state, boolean spare) {
    // Given
    var report =
        new NodeReport(
            "cp-1",
            List.of(new Vrrp(ADDRESS, "eth0", state, null, false)),
            null,
            Map.of("a", new LoadBalancer(true, 1, "h", true, Map.of(), List.of(down))),
            List.of(),
            List.of(),
            true,
            new NodeReport.Kubelet(""));
    Map<String, NodeObservation> observations = sights("silent silent");
    observations.put("cp-1", new NodeObservation("cp-1", report, NOW, 0));

    // Then
    assertThat(
            FaultTolerance.doesWithout("main", view(observations, ADDRESS), "cp-2", Set.of(), NOW))
        .isEqualTo(spare);
  }

  private static EndpointView view(
      Map<String, NodeObservation> observations, IpAddress... addresses) {
    Map<IpAddress, AddressView> seen = new HashMap<>();
    Stream.of(addresses).forEach(a -> seen.put(a, new AddressView(null, false, null, null)));
    return new EndpointView(seen, observations, List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          NODES                               | API_SERVER | SAYS                                     | DOES_NOT_SAY
          MASTER21                            | 192.0.2.9  | cp-9, whose Node lacks the label         | Add
          MASTER22 BACKUP22                   | 192.0.2.9  | cp-9, whose Node lacks the label         | third
          MASTER24 BACKUP24 BACKUP24 BACKUP24 | 192.0.2.9  | cp-9, whose Node lacks the label         | odd
          MASTER22 BACKUP22                   | 192.0.2.1  | Add a third node. If a control-plane Node | cp-9
          """)
  void nodeThatRegisteredAgainNeedsItsLabel(
      String nodes, String server, String says, String saysNot) {
    // Given
    var builder = new SnapshotBuilder(Specs.of("virtualIPs: [{address: 192.0.2.100}]"));
    sights(nodes)
        .forEach(
            (node, observation) -> builder.node(node, ip("192.0.2.1"), false).sight(observation));
    builder.otherNode("cp-9", "192.0.2.9").apiServer(server);

    // When
    ConditionResult line = FaultTolerance.of(builder.build(), false);

    // Then
    assertThat(line.message())
        .contains(says, "node-role.kubernetes.io/control-plane")
        .doesNotContain(saysNot);
  }

  private static EndpointFacts snapshot(
      Map<String, NodeObservation> observations, IpAddress... addresses) {
    String virtualIps =
        Stream.of(addresses).map("{address: %s}"::formatted).collect(Collectors.joining(", "));
    var builder = new SnapshotBuilder(Specs.of("virtualIPs: [" + virtualIps + "]"));
    observations.forEach(
        (node, observation) -> builder.node(node, ip("192.0.2.1"), false).sight(observation));
    return builder.build();
  }

  private static Map<String, NodeObservation> sights(String nodes) {
    Map<String, NodeObservation> observations = new HashMap<>();
    for (String text : nodes.split(" ", -1)) {
      String node = "cp-" + (observations.size() + 1);
      observations.put(node, sight(node, text, ADDRESS));
    }
    return observations;
  }

  private static NodeObservation sight(String node, String text, IpAddress... addresses) {
    if (text.equals("silent")) {
      return new NodeObservation(node, null, null, 9);
    }
    int digits = text.length() - 2;
    int balancers = text.charAt(digits) - '0';
    int backends = text.charAt(digits + 1) - '0';
    Map<String, LoadBalancer> twins =
        Map.of(
            "a", new LoadBalancer(balancers > 0, backends, "h", true, Map.of(), List.of()),
            "b", new LoadBalancer(balancers > 1, backends, "h", true, Map.of(), List.of()));
    List<Vrrp> vrrp =
        Stream.of(addresses)
            .map(a -> new Vrrp(a, "eth0", text.substring(0, digits), null, false))
            .toList();
    var report =
        new NodeReport(
            node, vrrp, null, twins, List.of(), List.of(), true, new NodeReport.Kubelet(""));
    return new NodeObservation(node, report, NOW, 0);
  }
}
