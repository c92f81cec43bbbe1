package dev.mainstay.operator.pool.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.status.PoolReason;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PoolPolicyTest {
  private static final String RANGE = "addresses: [192.0.2.200-192.0.2.201]";
  private static final String BORROWED = "controlPlaneEndpoint: main";
  private static final IpAddress FIRST = IpAddress.of("192.0.2.200");

  private final SimulatedPools sim = new SimulatedPools();

  static Stream<Arguments> stalls() {
    Consumer<SimulatedPools> nothing = _ -> {};
    return Stream.of(
        stall("InvalidRange", "spec.addresses[0]", "addresses: [x]", nothing),
        stall("AddressOverlap", "AddressPool old", RANGE, s -> s.pool("old", RANGE)),
        stall("AddressOverlap", "address of node n2", "addresses: [192.0.2.12]", nothing),
        stall("AddressOverlap", "pod range 10.244.1.0/24", "addresses: [10.244.1.9]", nothing),
        stall("AddressOverlap", "Service range 10.96.0.0/12", "addresses: [10.97.0.1]", nothing),
        stall(
            "AddressOverlap",
            "on an interface of node n1",
            RANGE,
            s -> s.around.otherAddresses.add(IpPrefix.of("192.0.2.201/32"))),
        stall(
            "AddressOverlap",
            "ControlPlaneEndpoint main",
            RANGE,
            s -> s.around.askForVirtualIp("192.0.2.201")),
        stall(
            "AddressOverlap",
            "ControlPlaneEndpoint deleted",
            RANGE,
            s -> s.around.virtualIps.put(FIRST, "deleted")),
        stall("AddressOverlap", "Delete one of the two", BORROWED, s -> s.pool("old", BORROWED)),
        stall("AddressOutsideSubnet", "198.51.100.1", "addresses: [198.51.100.1]", nothing),
        stall("AddressOutsideSubnet", "is eth9", RANGE + ", interface: eth9", nothing),
        stall("NoNodes", "{a=b}", RANGE + ", nodeSelector: {matchLabels: {a: b}}", nothing),
        stall("NoSlot", "all 8 are in use", RANGE, PoolPolicyTest::eightPools),
        stall(
            "AddressOverlap",
            "Remove 192.0.2.100, 192.0.2.11, ",
            "addresses: [192.0.2.0/24]",
            nothing),
        stall("AddressOverlap", "pod range 10.244.1.0/24", "addresses: [10.128.0.0/9]", nothing),
        stall(
            "AddressOverlap",
            "on an interface of node n1",
            "addresses: ['2001:db8::11']",
            s -> s.around.withIpv6.add("n1")),
        stall(
            "AddressOutsideSubnet",
            "192.0.3.0-192.0.3.9,",
            "addresses: [192.0.2.128-192.0.3.9]",
            nothing),
        stall("IPVSMode", "kube-ipvs0 on n1", RANGE, s -> s.around.ipvsFound = true),
        stall("IPVSMode", "kube-system/kube-proxy", BORROWED, s -> s.around.ipvsConfigured = true),
        stall("EndpointNotFound", "names other", "controlPlaneEndpoint: other", nothing),
        stall("PolicyMissing", "Apply the chart", BORROWED, s -> s.around.guarded = false));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("stalls")
  void stalledPoolSaysWhyAndOffersNothing(
      String reason, String text, String spec, Consumer<SimulatedPools> cause) {
    // Given
    sim.around.serveVirtualIp("192.0.2.100");
    cause.accept(sim);

    // When
    PoolCapacity capacity = sim.pool("lan", spec).settle().capacity("lan");

    // Then
    assertThat(capacity.problem().orElseThrow().reason().text()).isEqualTo(reason);
    assertThat(capacity.problem().orElseThrow().message())
        .startsWith("AddressPool lan: ")
        .contains(text);
    assertThat(capacity.usable()).isEmpty();
    assertThat(capacity.prepared()).isEmpty();
  }

  @Test
  void kubeletThatReportsAnAddressOfThePoolNeedsNodeIp() {
    // Given
    sim.pool("lan", "addresses: [192.0.2.14]").settle();

    // When
    sim.around.node(4, true, true);

    // Then
    assertThat(sim.capacity("lan").problem().orElseThrow().message())
        .contains("node n4", "--node-ip");
  }

  @Test
  void newPoolOffersNothingUntilItHasSpeakers() {
    // When
    PoolCapacity capacity = sim.pool("lan", RANGE).capacity("lan");

    // Then
    assertThat(capacity.problem()).isEmpty();
    assertThat(capacity.prepared()).hasSize(2);
    assertThat(capacity.usable()).isEmpty();
  }

  @Test
  void broadcastAddressOfTheSubnetIsLeftOut() {
    assertThat(sim.pool("lan", "addresses: [192.0.2.254/31]").settle().capacity("lan").usable())
        .containsExactly(IpAddress.of("192.0.2.254"));
  }

  @ParameterizedTest
  @ValueSource(strings = {RANGE, "addresses: [192.0.2.201]", "addresses: [typo]"})
  void addressThatAnEndpointServesIsNeitherPreparedNorKept(String spec) {
    // Given
    sim.pool("lan", RANGE).service("web", "").settle();

    // When
    sim.around.virtualIps.put(FIRST, "deleted");
    sim.pool("lan", spec).settle();

    // Then
    assertThat(sim.config("lan").instances())
        .extracting(Instance::address)
        .containsExactly(IpAddress.of("192.0.2.201"));
    assertThat(sim.address("web")).isNotEqualTo(FIRST.toString());
  }

  @Test
  void endpointThatIsRefusedTheAddressDoesNotStallThePool() {
    // Given
    sim.pool("lan", RANGE).settle();

    // When
    sim.around.askForVirtualIp("192.0.2.200");

    // Then
    assertThat(sim.settle().capacity("lan").usable()).contains(FIRST);
  }

  @Test
  void editOfAnOlderPoolTakesNothingFromAYoungerOne() {
    // Given
    sim.pool("old", "addresses: [192.0.2.210]").pool("lan", RANGE).settle();

    // When
    sim.pool("old", "addresses: [192.0.2.210, 192.0.2.200]").settle();

    // Then
    assertThat(sim.capacity("lan").usable()).contains(FIRST);
    assertThat(sim.capacity("old").problem().map(Problem::reason))
        .contains(PoolReason.ADDRESS_OVERLAP);
    assertThat(sim.capacity("old").prepared()).containsExactly(IpAddress.of("192.0.2.210"));
  }

  @Test
  void typoInTheRangeChangesNothingOnTheNodes() {
    // Given
    PoolConfig before = sim.pool("lan", RANGE).service("web", "").settle().config("lan");

    // When
    sim.pool("lan", "addresses: [192.0.2.200-231]").settle();

    // Then
    assertThat(sim.config("lan")).isEqualTo(before);
  }

  @Test
  void endpointsAddressIsOfferedOnlyWhenEveryNodeIsKnownToLackIpvs() {
    // Given
    sim.around.serveVirtualIp("192.0.2.100");
    sim.around.silent.add("n3");
    PoolCapacity unchecked = sim.pool("api", BORROWED).settle().capacity("api");

    // When
    sim.around.silent.clear();

    // Then
    assertThat(unchecked.usable()).isEmpty();
    assertThat(sim.capacity("api").usable()).containsExactly(IpAddress.of("192.0.2.100"));
    assertThat(sim.settle().config("api").instances()).isEmpty();
  }

  @Test
  void poolKeepsItsPortWhenItsConfigMapIsLost() {
    // Given
    sim.pool("old", "addresses: [192.0.2.210]").pool("lan", RANGE).settle();
    sim.deletePool("old");
    sim.settle();

    // When
    sim.loseConfigMap("lan");

    // Then
    assertThat(sim.settle().status("lan").statusPort()).isEqualTo(9432);
  }

  private static Arguments stall(
      String reason, String text, String spec, Consumer<SimulatedPools> cause) {
    return arguments(reason, text, spec, cause);
  }

  private static void eightPools(SimulatedPools sim) {
    for (int i = 0; i < 8; i++) {
      sim.pool("p" + i, "interface: eth0, addresses: [10.0.%d.0/32]".formatted(i));
    }
  }
}
