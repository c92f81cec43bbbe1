package dev.mainstay.operator.pool.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.testing.Seeded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pools with more addresses than instances. The nodes are also in 10.0.0.0/16 and 2001:db8::/64.
 */
class LargeRangeTest {
  private static final String IPV4 = "addresses: [10.0.1.0/24]";
  private static final String IPV6 = "addresses: ['2001:db8::/64']";

  private final SimulatedPools sim = new SimulatedPools();

  @BeforeEach
  void connectNodes() {
    sim.around.otherAddresses.add(IpPrefix.of("10.0.0.1/16"));
    sim.around.withIpv6.addAll(sim.around.nodes.keySet());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          ADDRESSES                    | FAMILY | FIFTH       | INSTANCES | FREE
          10.0.1.0/26                  | IPv4   | 10.0.1.4    | 64        | 59
          10.0.1.10-10.0.1.99          | IPv4   | 10.0.1.14   | 16        | 85
          10.0.1.0/24                  | IPv4   | 10.0.1.4    | 16        | 187
          10.0.128.0/17                | IPv4   | 10.0.128.4  | 16        | 187
          10.0.1.0/24, 192.0.2.128/25  | IPv4   | 10.0.1.4    | 32        | 187
          "2001:db8::/64"              | IPv6   | 2001:db8::5 | 16        | 187
          10.0.1.0/24, "2001:db8::/64" | IPv6   | 2001:db8::5 | 32        | 187
          """)
  void fiveServicesNeedOnlyTheFirstReserve(
      String addresses, String family, String fifth, int instances, int free) {
    // Given
    PoolConfig before =
        sim.pool("lan", "addresses: [%s]".formatted(addresses)).settle().config("lan");

    // When
    create(0, 5, "families=" + family);

    // Then
    assertThat(sim.outcome("s4")).isEqualTo("Assigned " + fifth);
    assertThat(sim.config("lan").instances()).hasSize(instances).isEqualTo(before.instances());
    assertThat(sim.status("lan").free()).isEqualTo(free);
    assertThat(PoolConfig.read(before.text())).isEqualTo(before);
  }

  @Test
  void hundredServicesInARowFindTheirInstancesAndChangeNoOther() {
    // Given
    sim.pool("lan", IPV4).settle();
    Set<Integer> sizes = new TreeSet<>();

    for (int i = 0; i < 100; i++) {
      PoolConfig before = sim.config("lan");

      // When
      sim.service("s" + i, "").round();

      // Then
      assertThat(before.instance(IpAddress.of(sim.address("s" + i)))).isPresent();
      assertThat(sim.config("lan").instances()).containsAll(before.instances());
      sizes.add(before.instances().size());
    }
    assertThat(sizes).containsExactly(16, 32, 48, 64, 80, 96, 112);
  }

  @Test
  void reserveShrinksWhenItsServicesAreGone() {
    // Given
    sim.pool("lan", IPV4);
    create(0, 40, "");
    Instance kept = sim.config("lan").instance(IpAddress.of(sim.address("s39"))).orElseThrow();

    // When
    sim.services.keySet().retainAll(Set.of("s39"));

    // Then
    assertThat(sim.settle().config("lan").instances()).hasSize(17).contains(kept);
  }

  @Test
  void servicesThatComeAndGoReuseTheReserve() {
    // Given
    PoolConfig before = sim.pool("lan", IPV4).settle().config("lan");

    // When
    for (int i = 0; i < 20; i++) {
      sim.services.clear();
      sim.service("s" + i, "").round();
    }

    // Then
    assertThat(sim.address("s19")).isEqualTo("10.0.1.3");
    assertThat(sim.config("lan").instances()).isEqualTo(before.instances());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          address=2001:db8::abc:1 | Assigned 2001:db8::abc:1
          status=2001:db8::abc:1  | Assigned 2001:db8::abc:1
          pool=lan                | Assigned 2001:db8::2
          pool=api                | Assigned 2001:db8::1
          address=2001:db8::11    | AddressTaken
          address=2001:db8::13    | AddressTaken
          address=2001:db8::      | AddressNotInPool
          """)
  void ipv6RangeSkipsVirtualIpsAndNodesEvenDeadOnes(String words, String outcome) {
    // Given
    sim.pool("lan", IPV6).settle().around.serveVirtualIp("2001:db8::1");
    sim.pool("api", "controlPlaneEndpoint: main").settle().around.kill(3);

    // When
    sim.service("web", "families=IPv6 " + words).settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo(outcome);
    assertThat(sim.capacity("lan").problem()).isEmpty();
    assertInstances();
  }

  @ParameterizedTest
  @CsvSource({"2001:db8::1, true", "2001:db8::2, false"})
  void newEndpointGetsAnIpv6AddressUnlessAServiceHasIt(String address, boolean stays) {
    // Given
    sim.pool("lan", IPV6).service("web", "families=IPv6").settle();

    // When
    sim.around.askForVirtualIp(address);

    // Then
    assertThat(sim.settle().config("lan").instance(IpAddress.of(address)).isPresent())
        .isEqualTo(stays);
    assertThat(sim.capacity("lan").problem()).isEmpty();
  }

  @Test
  void reserveGrowsPastForeignMachines() {
    // Given
    AddressSet.read(List.of("10.0.1.0-10.0.1.39")).forEach(sim.around.foreign::add);
    PoolConfig before = sim.pool("lan", IPV4).settle().config("lan");

    // When
    sim.service("web", "").round();

    // Then
    assertThat(sim.address("web")).isEqualTo("10.0.1.40");
    assertThat(sim.config("lan").instances()).isEqualTo(before.instances());
  }

  @Test
  void olderPoolCannotTakeAnAddressThatHasNoInstanceYet() {
    // Given
    sim.pool("old", "addresses: [10.0.2.1]").pool("lan", IPV4).settle();

    // When
    sim.pool("old", "addresses: [10.0.2.1, 10.0.1.200]").settle();

    // Then
    assertThat(sim.capacity("lan").problem()).isEmpty();
    assertThat(sim.capacity("old").problem().orElseThrow().message()).contains("AddressPool lan");
  }

  @Test
  void limitCountsOnlyTheAddressesInUse() {
    // Given three pools whose passive instances have 192 router ids
    IntStream.range(2, 5).forEach(i -> sim.pool("p" + i, "addresses: [10.0.%d.0/26]".formatted(i)));
    sim.settle().pool("lan", IPV4).settle();

    // When
    create(0, 192, "pool=lan");
    sim.service("late", "pool=p2").service("s1", "address=10.0.3.9");
    sim.service("s0", "key=k").service("shares", "key=k ports=443").settle();

    // Then
    assertThat(Stream.of("s191", "late", "s1", "shares").map(sim::outcome))
        .containsExactly(
            "Assigned 10.0.1.191", "TooManyAddresses", "Assigned 10.0.3.9", "Assigned 10.0.1.0");
    assertThat(sim.status("p2").free()).isZero();
    assertInstances();

    // When, then
    sim.services.remove("s2");
    assertThat(sim.settle().outcome("late")).isEqualTo("Assigned 10.0.2.0");
  }

  @Seeded(value = 3, from = 0)
  void noEditChangesTheInstanceOfAnAddressInUse(int seed) {
    var random = new Random(seed);
    List<String> ranges =
        List.of(
            "10.0.N.0/26",
            "10.0.N.64/26",
            "10.0.N.0/24",
            "10.0.N.0/24, '2001:db8::N:0/112'",
            "10.0.4.0/22",
            "typo");
    IntStream.range(4, 8).forEach(i -> sim.pool("p" + i, "addresses: [10.0.%d.0/26]".formatted(i)));
    for (int step = 0; step < 12; step++) {
      // Given
      Map<String, List<Instance>> before = instancesByService();
      String pool = "" + random.nextInt(4, 9);

      // When
      switch (random.nextInt(5)) {
        case 0, 1 ->
            sim.pool(
                "p" + pool,
                "addresses: [%s]"
                    .formatted(ranges.get(random.nextInt(ranges.size())).replace("N", pool)));
        case 2 -> sim.services.keySet().removeIf(_ -> random.nextInt(4) > 0);
        default -> create(100 * step, random.nextInt(40), "dualStack=Prefer pool=p" + pool);
      }
      sim.settle();

      // Then
      instancesByService()
          .forEach(
              (name, now) ->
                  assertThat(now.containsAll(before.getOrDefault(name, List.of())))
                      .as(name)
                      .isTrue());
      assertInstances();
    }
  }

  private void create(int first, int count, String words) {
    IntStream.range(first, first + count).forEach(i -> sim.service("s" + i, words));
    sim.settle();
  }

  /** Throws if an address in use has no instance. */
  private Map<String, List<Instance>> instancesByService() {
    Map<String, List<Instance>> found = new HashMap<>();
    sim.services.keySet().forEach(name -> found.put(name, new ArrayList<>()));
    for (Pool pool : sim.pools.values()) {
      pool.ledger().leases().stream()
          .filter(_ -> !pool.borrows())
          .forEach(
              lease ->
                  found
                      .get(lease.name())
                      .add(sim.config(pool.name()).instance(lease.address()).orElseThrow()));
    }
    return found;
  }

  private void assertInstances() {
    List<Instance> all =
        sim.pools.values().stream().flatMap(pool -> pool.instances().stream()).toList();
    assertThat(all).hasSizeLessThanOrEqualTo(Reserve.MOST_INSTANCES);
    assertThat(all).map(Instance::routerId).doesNotHaveDuplicates();
    assertThat(all)
        .map(Instance::address)
        .doesNotHaveDuplicates()
        .noneMatch(sim.around.virtualIps::containsKey);
    assertThat(instancesByService().values().stream().flatMap(List::stream))
        .allMatch(instance -> instance.seats().size() == 3);
  }
}
