package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworksTest {
  private static final IpAddress FIRST = ip("192.0.2.100");
  private static final IpAddress SECOND = ip("192.0.2.101");

  /** By address: node and interface. */
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          FIRST ADDRESS,          SECOND ADDRESS,         NETWORK OF THE SECOND
          'a eth0,b eth0,c eth0', 'a eth0,b eth0,c eth0', 0
          'a eth0,b eth0,c eth0', 'a eth0,b eth0',        0
          'a lo,b lo,c lo',       'b lo',                 0
          'a eth0,b eth0,c eth0', 'a eth1,b eth1,c eth1', 1
          'a eth0,b ens3',        'a eth0,b eth0',        1
          """)
  void addressesOnTheSameInterfacesShareANetwork(String first, String second, int network) {
    // Given
    var plan =
        Plans.of(
            Specs.with(""), instance(FIRST.toString(), first), instance(SECOND.toString(), second));

    // Then
    assertThat(Networks.of(plan, NodeConfigs.NONE)).isEqualTo(Map.of(FIRST, 0, SECOND, network));
  }

  private static Instance instance(String address, String places) {
    List<Candidate> candidates =
        Stream.of(places.split(","))
            .map(place -> place.split(" "))
            .map(place -> new Candidate(place[0], place[1], ip("192.0.2.1"), 100, false))
            .toList();
    return new Instance(ip(address), 51, candidates);
  }
}
