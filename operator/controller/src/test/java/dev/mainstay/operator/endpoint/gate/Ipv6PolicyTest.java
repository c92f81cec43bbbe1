package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.endpoint.DualStack.ADDRESSES;
import static dev.mainstay.operator.endpoint.DualStack.FOUR;
import static dev.mainstay.operator.endpoint.DualStack.SIX;
import static dev.mainstay.operator.endpoint.DualStack.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Ipv6PolicyTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          CASE                  | ADDRESS    | INTERFACE | NODE_HAS     | MESSAGE
          all is well           | fd00::100  |           | fd00::11/64  |
          last of the subnet    | fd00::ffff |           | fd00::11/112 |
          first of the subnet   | fd00::     |           | fd00::11/64  | first address, on which routers answer
          not canonical         | FD00::100  |           | fd00::11/64  | RFC 5952
          no IPv6               | fd00::100  |           | ''           | node cp-1 has no IPv6 address
          turned off            | fd00::100  |           | ''           | disable_ipv6
          none on the interface | fd00::100  | eth0      | ''           | eth0 of node cp-1 has no IPv6 address
          only unstable ones    | fd00::100  |           | ~fd00::a/64  | only temporary, tentative
          DHCPv6                | fd00::100  |           | fd00::11/128 | Set spec.virtualIPs[1].interface
          DHCPv6 with interface | fd00::100  | eth0      | fd00::11/128 |
          other subnet          | fd01::100  |           | fd00::11/64  | no interface of node cp-1 has a subnet
          a Node lists it       | fd00::21   |           | fd00::11/64  | Node worker lists it
          pod range             | fd00:1::5  | eth0      | fd00::11/64  | pod range fd00:1::/64
          service range         | fd00:2::5  | eth0      | fd00::11/64  | service range fd00:2::/112
          """)
  void refusalNamesTheCause(String name, String address, String nic, String has, String message) {
    // Given
    var spec =
        Specs.of(
            "virtualIPs: [{address: 192.0.2.100}, {address: '%s', interface: %s}]"
                .formatted(address, nic));
    EndpointFacts seen =
        new SnapshotBuilder(spec)
            .nodes(List.of(node(1, "", has)))
            .otherNode("worker", List.of("fd00:0:0:0:0:0:0:21"), List.of("fd00:1::/64"))
            .serviceRanges("fd00:2::/112")
            .build();

    // When
    Verdict verdict = EndpointPolicy.mayServe(seen);

    // Then
    if (message == null) {
      assertThat(verdict).isInstanceOf(Verdict.Allow.class);
    } else {
      assertThat(verdict)
          .isInstanceOfSatisfying(
              Verdict.Reject.class, r -> assertThat(r.message()).contains(message));
    }
  }

  @ParameterizedTest(name = "{0} on nodes with {1} and {2}")
  @CsvSource({
    "192.0.2.100, fd00::11,   fd00::12, true",
    "192.0.2.100, fd00::11,   '',       true",
    "192.0.2.100, 192.0.2.11, fd00::12, false",
    "192.0.2.100, '',         '',       false",
    "fd00::100,   fd00::11,   fd00::12, false"
  })
  void ipv4IsRefusedIfTheNodesHaveOnlyIpv6(
      String address, String first, String second, boolean refused) {
    // Given
    EndpointFacts seen =
        new SnapshotBuilder(Specs.of("virtualIPs: [{address: '%s'}]".formatted(address)))
            .node("cp-1", IpAddress.parse(first).orElse(null), false)
            .node("cp-2", IpAddress.parse(second).orElse(null), false)
            .build();

    // When
    Verdict verdict = EndpointPolicy.mayServe(seen);

    // Then: otherwise it waits for the agents
    assertThat(verdict).isInstanceOf(refused ? Verdict.Reject.class : Verdict.Hold.class);
  }

  @Test
  void nodeThatLostItsAddressStopsNothing() {
    // Given
    var spec = Specs.of(ADDRESSES);
    EndpointFacts seen =
        new SnapshotBuilder(spec)
            .allocation(Plans.first(spec, List.of(node(1), node(2))).allocation())
            .served(FOUR, SIX)
            .nodes(List.of(node(1), node(2, "fd00::12", "")))
            .build();

    // Then
    assertThat(EndpointPolicy.mayServe(seen)).isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void consentTakesAnySpellingAndNothingForTheShell() {
    // Given
    EndpointFacts seen =
        new SnapshotBuilder(Specs.of(ADDRESSES))
            .annotation(Labels.GIVE_UP, "FD00:0::100,$(a:b)")
            .build();

    // Then
    assertThat(Consent.of(seen, Labels.GIVE_UP).values()).containsExactly("fd00::100");
  }
}
