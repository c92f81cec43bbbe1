package dev.mainstay.operator.endpoint.facts;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.NodeSight;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerOwnersTest {
  private static final IpAddress VIP = ip("192.0.2.100");
  private static final Node NODE =
      new Node(
          "cp-1",
          Map.of(),
          Optional.of(ip("192.0.2.11")),
          List.of("192.0.2.11"),
          List.of(),
          false,
          true);

  /**
   * Columns: addresses of cp-1 on eth0, state of its keepalived, node that kube-vip has elected,
   * expected result.
   */
  @ParameterizedTest
  @CsvSource({
    "192.0.2.100/32, '', '', cp-1 false",
    "192.0.2.100/24, '', '', cp-1 false",
    "192.0.2.10/24, '', cp-1, nobody false",
    "192.0.2.100/32, MASTER, cp-1, nobody false",
    "192.0.2.100/32, '', cp-1, cp-1 true",
    "192.0.2.100/32, '', cp-2, cp-1 false",
  })
  void findsFormerOwnersOfAddress(String has, String state, String leader, String found) {
    // Given
    var report =
        new NodeReport(
            "cp-1",
            state.isEmpty() ? List.of() : List.of(new Vrrp(VIP, "eth0", state, null, true)),
            null,
            Map.of(),
            List.of(new NodeReport.Nic("eth0", "52:54:00:12:34:56", prefixes(has))),
            List.of(),
            false,
            null);
    var view =
        new EndpointView(
            Map.of(), Map.of("cp-1", new NodeSight("cp-1", report, Instant.EPOCH, 0)), List.of());

    // When
    FormerOwners owners =
        FormerOwners.of(
            List.of(VIP),
            Map.of("cp-1", NODE),
            view,
            () -> Optional.of(leader).filter(node -> !node.isEmpty()),
            false,
            true);

    // Then
    String nodes = owners.of(VIP).isEmpty() ? "nobody" : String.join(" ", owners.of(VIP));
    assertThat(nodes + " " + (owners.kubeVip() != null)).isEqualTo(found);
  }
}
