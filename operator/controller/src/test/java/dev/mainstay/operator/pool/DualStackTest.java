package dev.mainstay.operator.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.status.ConditionType;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pools and Services with IPv6, on nodes that have both families. */
class DualStackTest {
  private static final String IPV4 = "192.0.2.200-192.0.2.202";
  private static final String IPV6 = "'2001:db8::200-2001:db8::202'";
  private static final String BOTH = "addresses: [%s, %s]".formatted(IPV4, IPV6);
  private static final IpAddress FIRST = IpAddress.of("2001:db8::200");

  private final SimulatedPools sim = new SimulatedPools();

  @BeforeEach
  void giveNodesIpv6() {
    sim.around.withIpv6.addAll(sim.around.nodes.keySet());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          SERVICE                                                               | OUTCOME
          families=IPv4                                                         | Assigned 192.0.2.200
          families=IPv6                                                         | Assigned 2001:db8::200
          dualStack=Prefer                                                      | Assigned 192.0.2.200, 2001:db8::200
          dualStack=Require families=IPv6,IPv4                                  | Assigned 2001:db8::200, 192.0.2.200
          dualStack=Require address=2001:DB8:0::0202                            | Assigned 192.0.2.200, 2001:db8::202
          dualStack=Require metallb.io/loadBalancerIPs=2001:db8::201,192.0.2.202  | Assigned 192.0.2.202, 2001:db8::201
          dualStack=Require kube-vip.io/loadbalancerIPs=192.0.2.202,2001:db8::201 | Assigned 192.0.2.202, 2001:db8::201
          dualStack=Require status=2001:db8::202                                | Assigned 192.0.2.200, 2001:db8::202
          dualStack=Prefer address=2001:db8::999                                | AddressNotInPool 192.0.2.200
          dualStack=Prefer pool=six                                             | Assigned 2001:db8::300
          dualStack=Require pool=six                                            | NoPool 2001:db8::300
          families=IPv6 pool=wrong                                              | PoolNotReady
          families=IPv6 address=192.0.2.200                                     | InvalidRequest
          """)
  void serviceGetsOneAddressOfEachFamily(String words, String outcome) {
    // Given
    sim.pool("lan", BOTH).pool("six", "addresses: ['2001:db8::300']");
    sim.pool("wrong", "addresses: ['2001:db8::11/64']").settle();

    // When
    sim.service("web", words).settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo(outcome);
  }

  @Test
  void familiesMayComeFromTwoPoolsAndAreSharedTogether() {
    // Given
    sim.pool("four", "addresses: [%s]".formatted(IPV4))
        .pool("six", "addresses: [%s]".formatted(IPV6));

    // When
    sim.service("web", "dualStack=Require key=k").service("dns", "dualStack=Prefer key=k ports=53");

    // Then
    assertThat(Stream.of("web", "dns").map(sim.settle()::outcome))
        .containsOnly("Assigned 192.0.2.200, 2001:db8::200");
  }

  @Test
  void serviceThatDropsAFamilyFreesOnlyThatAddress() {
    // Given
    sim.pool("lan", BOTH).service("web", "dualStack=Require").settle();

    // When
    sim.service("web", "").settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo("Assigned 192.0.2.200");
    assertThat(sim.pools.get("lan").ledger().freed()).containsExactly(FIRST);
  }

  @Test
  void addressOfTheSubnetsRoutersIsLeftOut() {
    assertThat(sim.pool("lan", "addresses: ['2001:db8::/127']").settle().capacity("lan").usable())
        .containsExactly(IpAddress.of("2001:db8::1"));
  }

  @ParameterizedTest
  @CsvSource({"false, node n1 has no IPv6 address", "true, node n1 has only temporary"})
  void nodesWithoutIpv6StillServeIpv4(boolean temporary, String message) {
    // Given
    sim.around.temporary.addAll(sim.around.withIpv6);
    sim.around.withIpv6.removeIf(_ -> !temporary);

    // When
    sim.pool("lan", BOTH).service("four", "").service("six", "families=IPv6").settle();

    // Then
    assertThat(sim.capacity("lan").problem().orElseThrow().message()).contains(message);
    assertThat(sim.outcome("four")).isEqualTo("Assigned 192.0.2.200");
    assertThat(sim.outcome("six")).isEqualTo("PoolNotReady");
  }

  @Test
  void nodeThatLosesIpv6KeepsOnlyItsIpv4Seats() {
    // Given
    sim.pool("lan", BOTH).settle();

    // When
    sim.around.withIpv6.remove("n3");
    sim.settle();

    // Then
    assertThat(sim.config("lan").instances())
        .filteredOn(i -> i.seat("n3").isPresent())
        .map(i -> i.address().family())
        .hasSize(3)
        .containsOnly(Family.IPV4);
    assertThat(sim.status("lan").readyNodes()).isEqualTo("3/3");
    assertThat(sim.status("lan").nodes().getLast().problem())
        .contains("has no IPv6 address", "disable_ipv6");
  }

  @Test
  void nodeThatGetsIpv6HoldsNothingOfItUntilAllOthersKnow() {
    // Given
    sim.around.withIpv6.remove("n3");
    sim.pool("lan", BOTH).settle().around.silent.add("n1");
    sim.around.withIpv6.add("n3");
    PoolMember early =
        sim.settle().config("lan").instance(FIRST).orElseThrow().seat("n3").orElseThrow();

    // When
    sim.around.silent.clear();
    sim.settle();

    // Then
    assertThat(early.joining()).isTrue();
    assertThat(sim.config("lan").instance(FIRST).orElseThrow().seats())
        .hasSize(3)
        .noneMatch(PoolMember::joining);
  }

  /** The admission policy reads only the condition, so no spelling of the address matters to it. */
  @ParameterizedTest
  @CsvSource({"443, Assigned 2001:db8::100, true", "8443, PortReserved, false"})
  void portsOfAnEndpointsIpv6AddressAreReserved(int port, String outcome, boolean guarded) {
    // Given
    sim.around.serveVirtualIp("2001:db8::100");
    sim.pool("api", "controlPlaneEndpoint: main");

    // When
    sim.service("web", "families=IPv6 address=2001:DB8:0::0100 ports=" + port).settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo(outcome);
    assertThat(sim.condition("web", ConditionType.PORTS_RESERVED).isPresent()).isEqualTo(guarded);
  }
}
