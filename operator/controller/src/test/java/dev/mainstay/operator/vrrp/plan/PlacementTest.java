package dev.mainstay.operator.vrrp.plan;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.vrrp.plan.NodeFacts.AgentFacts;
import dev.mainstay.operator.vrrp.plan.NodeFacts.Nic;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node's InternalIP is 10.1.0.11 in every case. */
class PlacementTest {

  @ParameterizedTest(name = "{0}: {1} {2} on {3} goes to {4}")
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          CASE                         | ADDRESS       | NAMED | INTERFACES                                                  | PLACE
          one network                  | 10.1.0.100    |       | eth0 10.1.0.11/24                                           | eth0 10.1.0.11
          second network               | 192.168.1.100 |       | eth0 10.1.0.11/24; eth1 192.168.1.11/24                     | eth1 192.168.1.11
          second network, by name      | 192.168.1.100 | eth1  | eth0 10.1.0.11/24; eth1 192.168.1.11/24                     | eth1 192.168.1.11
          longest prefix wins          | 10.20.0.100   |       | eth0 10.1.0.11/8; eth1 10.20.0.11/24                        | eth1 10.20.0.11
          same subnet twice            | 10.1.0.100    |       | eth1 10.1.0.71/24; eth0 10.1.0.11/24                        | eth0 10.1.0.11
          InternalIP beside the subnet | 10.2.0.100    |       | eth0 10.2.0.11/24 10.1.0.11/24                              | eth0 10.1.0.11
          InternalIP as a host route   | 10.1.0.100    | eth0  | eth0 10.1.0.11/32                                           | eth0 10.1.0.11
          two subnets on one interface | 192.168.2.100 |       | eth0 10.1.0.11/24; eth1 192.168.1.11/24 192.168.2.11/24     | eth1 192.168.2.11
          named without its subnet     | 172.16.0.100  | eth1  | eth0 10.1.0.11/24; eth1 192.168.1.11/24                     | eth1 192.168.1.11
          virtual IP added by hand     | 192.168.1.100 |       | eth0 10.1.0.11/24; eth1 192.168.1.100/24 192.168.1.11/24    | eth1 192.168.1.11
          only virtual IPs there       | 192.168.1.100 | eth1  | eth0 10.1.0.11/24; eth1 192.168.1.100/32 192.168.1.100/24   |
          only IPv6 there              | 192.168.1.100 | eth1  | eth0 10.1.0.11/24; eth1 2001:db8::11/64                     |
          no such subnet               | 192.168.1.100 |       | eth0 10.1.0.11/24                                           |
          no such interface            | 10.1.0.100    | eth9  | eth0 10.1.0.11/24                                           |
          """)
  void sourceBelongsToInterfaceOfVirtualIp(
      String name, IpAddress address, String named, String interfaces, String place) {
    // Given
    List<Nic> nics = Arrays.stream(interfaces.split("; ")).map(PlacementTest::nic).toList();
    var node =
        new NodeFacts(
            "cp-1", List.of(ip("10.1.0.11")), false, Optional.of(new AgentFacts(nics, List.of())));

    // When
    Optional<Placement> found =
        Placement.of(node, new VirtualAddress(0, address, named, null), List.of(address));

    // Then
    assertThat(found.map(p -> p.iface() + " " + p.source())).isEqualTo(Optional.ofNullable(place));
  }

  private static Nic nic(String text) {
    String[] words = text.split(" ");
    return new Nic(words[0], IpPrefix.parseAll(List.of(words)), List.of());
  }
}
