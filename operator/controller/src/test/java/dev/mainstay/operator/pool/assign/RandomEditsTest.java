package dev.mainstay.operator.pool.assign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.pool.plan.Ledger;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.testing.Seeded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds after any creation, edit or deletion of a Service or a pool. */
class RandomEditsTest {
  private static final IpAddress API = IpAddress.of("192.0.2.100");

  private final SimulatedPools sim = new SimulatedPools();

  @Seeded(value = 15, from = 0)
  void addressesStayWithTheirServicesAndAreNeverGivenTwice(int seed) {
    // Given
    var random = new Random(seed);
    sim.around.serveVirtualIp(API.toString());
    sim.pool("api", "controlPlaneEndpoint: main, autoAssign: " + random.nextBoolean());
    sim.pool("p0", "addresses: [192.0.2.200-192.0.2.202]");

    for (int step = 0; step < 50; step++) {
      Map<String, String> assigned = assigned();

      // When
      assigned.remove(change(random));
      sim.round();

      // Then
      assertNothingIsGivenTwice();
      assertThat(sim.settle().round()).as("a round at rest writes").isFalse();
      assertNothingIsGivenTwice();
      assertThat(assigned()).containsAllEntriesOf(assigned);
      assertLedgersAgreeWithServices();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "local=web", "address=192.0.2.202 ports=53/UDP", "key=k ports=443"})
  void servicesNeverChangeTheInstances(String words) {
    // Given
    sim.pool("lan", "addresses: [192.0.2.200-192.0.2.202]").service("db", "key=k");
    PoolConfig before = sim.settle().config("lan");

    // When
    PoolConfig after = sim.service("web", words).settle().config("lan");

    // Then
    assertThat(after.uses()).isNotEqualTo(before.uses());
    assertThat(after.instances()).isEqualTo(before.instances());
  }

  /** Returns the name of what was changed. */
  private String change(Random random) {
    String pool = "p" + random.nextInt(3);
    int number = random.nextInt(8);
    String service = "s" + number;
    switch (random.nextInt(12)) {
      case 0, 1 -> sim.pool(pool, spec(random));
      case 2 -> sim.deletePool(pool);
      case 3 -> sim.loseConfigMap(oneOf(random, pool, pool, "api"));
      case 4 -> {
        sim.services.remove(service);
        return service;
      }
      default -> {
        sim.service(service, "namespace=n" + number / 6 + words(random));
        return service;
      }
    }
    return pool;
  }

  private static String spec(Random random) {
    int first = 200 + random.nextInt(6);
    // One range in five is reversed.
    return "addresses: [192.0.2.%d-192.0.2.%d]".formatted(first, first - 1 + random.nextInt(5))
        + oneOf(random, "", "", "", ", namespaces: [n1]", ", autoAssign: false");
  }

  private static String words(Random random) {
    return oneOf(random, " ports=80", " ports=443", " ports=53/UDP", " ports=80,81", " ports=8443")
        + oneOf(random, "", "", " key=a", " key=b")
        + oneOf(random, "", "", "", " local=web")
        + oneOf(
            random,
            "",
            "",
            " pool=api",
            " pool=p" + random.nextInt(3),
            " address=192.0.2." + (200 + random.nextInt(4)));
  }

  private static String oneOf(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** By Service that has what it asks for, its address. */
  private Map<String, String> assigned() {
    return sim.services.keySet().stream()
        .filter(name -> sim.outcome(name).startsWith("Assigned"))
        .collect(Collectors.toMap(name -> name, sim::address));
  }

  private void assertNothingIsGivenTwice() {
    List<String> sockets = new ArrayList<>();
    Map<IpAddress, String> namespaces = new HashMap<>();
    for (Request service : sim.services.values().stream().map(Request::of).toList()) {
      for (IpAddress address : service.shown()) {
        service.ports().forEach(port -> sockets.add(address + ":" + port));
        if (!address.equals(API)) {
          assertThat(namespaces.computeIfAbsent(address, _ -> service.namespace()))
              .isEqualTo(service.namespace());
        }
      }
    }
    assertThat(sockets).doesNotHaveDuplicates().doesNotContain(API + ":8443/TCP");
    assertThat(sim.pools.values().stream().flatMap(pool -> pool.instances().stream()))
        .extracting(Instance::address)
        .doesNotHaveDuplicates()
        .doesNotContain(API);
  }

  private void assertLedgersAgreeWithServices() {
    Map<String, String> leased =
        sim.pools.values().stream()
            .flatMap(pool -> pool.ledger().leases().stream())
            .collect(Collectors.toMap(Ledger.Lease::name, lease -> lease.address().toString()));
    sim.services
        .keySet()
        .forEach(name -> assertThat(leased.getOrDefault(name, "")).isEqualTo(sim.address(name)));
  }
}
