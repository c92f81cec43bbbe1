package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.endpoint.DualStack.ADDRESSES;
import static dev.mainstay.operator.endpoint.DualStack.FOUR;
import static dev.mainstay.operator.endpoint.DualStack.SIX;
import static dev.mainstay.operator.endpoint.DualStack.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Ipv6ConditionsTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          LOST | TOLERANT | MESSAGE
          ''   | TRUE     | 3 of 3 nodes can hold
          3    | TRUE     | Node cp-3 lacks fd00::13 on eth0
          3    | TRUE     | 2 of 3 nodes can hold
          3    | TRUE     | disable_ipv6
          23   | FALSE    | a failure of cp-1 cannot be tolerated now
          123  | TRUE     | 3 of 3 nodes can hold
          123  | TRUE     | keep_addr_on_down=1
          """)
  void nodesThatLostIpv6StillCountForIpv4(String lost, ConditionStatus tolerant, String message) {
    // Given
    var spec = Specs.of(ADDRESSES);
    List<NodeFacts> nodes = List.of(node(1), node(2), node(3));
    var builder =
        new SnapshotBuilder(spec).nodes(nodes).allocation(Plans.first(spec, nodes).allocation());
    for (int i = 1; i <= 3; i++) {
      builder.report("cp-" + i, report(i, lost.contains(String.valueOf(i))));
    }
    EndpointFacts seen = builder.build();

    // When
    ConditionResult line = FaultTolerance.of(seen, false);

    // Then
    assertThat(line.status()).isEqualTo(tolerant);
    assertThat(line.message() + EndpointWarnings.of(seen, seen.plan())).contains(message);
  }

  @ParameterizedTest
  @CsvSource({"https://[FD00:0::100]:6443", "[fd00::100]:6443", "[fd00::100]", "fd00::100"})
  void serverIsRecognisedInEverySpelling(String server) {
    // When
    ConditionResult line =
        ClusterUse.of(
            List.of(SIX),
            6443,
            6443,
            List.of(new EndpointFacts.NamedServer("a/b", server)),
            Map.of());

    // Then
    assertThat(line.status()).isEqualTo(ConditionStatus.TRUE);
  }

  private static NodeReport report(int i, boolean lost) {
    NodeFacts facts = lost ? node(i, "", "") : node(i);
    return new NodeReport(
        facts.name(),
        List.of(
            new NodeReport.Vrrp(FOUR, "eth0", "BACKUP", null, false),
            new NodeReport.Vrrp(SIX, "eth0", lost ? "FAULT" : "BACKUP", null, false)),
        null,
        Map.of("a", new NodeReport.LoadBalancer(true, 3, null, null, Map.of(), List.of())),
        facts
            .interfaces()
            .map(nic -> new NodeReport.Nic(nic.name(), null, nic.addresses()))
            .toList(),
        List.of(),
        false,
        null);
  }
}
