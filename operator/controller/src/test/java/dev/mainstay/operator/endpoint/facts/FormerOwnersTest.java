package dev.mainstay.operator.endpoint.facts;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerOwnersTest {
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
    var view = EndpointSamples.view(new NodeObservation("cp-1", report, Instant.EPOCH, 0));
    var nodes =
        new SnapshotBuilder(Specs.with("")).node("cp-1", ip("192.0.2.11"), false).build().nodes();

    // When
    FormerOwners owners =
        FormerOwners.of(
            List.of(VIP),
            nodes,
            view,
            () -> Optional.of(leader).filter(node -> !node.isEmpty()),
            false);

    // Then
    String names = owners.of(VIP).isEmpty() ? "nobody" : String.join(" ", owners.of(VIP));
    assertThat(names + " " + (owners.kubeVip() != null)).isEqualTo(found);
  }
}
