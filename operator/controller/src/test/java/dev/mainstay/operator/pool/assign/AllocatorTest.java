package dev.mainstay.operator.pool.assign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.pool.PoolSurroundings;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.pool.plan.Ledger;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class AllocatorTest {
  private static final String LAN = "addresses: [192.0.2.200-192.0.2.202]";

  private final SimulatedPools sim = new SimulatedPools().pool("lan", LAN).settle();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          SERVICE                                | OUTCOME
          ''                                     | Assigned 192.0.2.200
          address=192.0.2.202                    | Assigned 192.0.2.202
          pool=manual                            | Assigned 192.0.2.210
          pool=private namespace=bank            | Assigned 192.0.2.220
          dualStack=Prefer                       | Assigned 192.0.2.200
          dualStack=Require                      | NoPool 192.0.2.200
          address=soon                           | InvalidRequest
          pool=missing                           | NoPool
          pool=broken                            | PoolNotReady
          pool=full                              | PoolFull
          pool=private                           | NamespaceNotAllowed
          address=192.0.2.220                    | NamespaceNotAllowed
          address=192.0.2.99                     | AddressNotInPool
          address=192.0.2.200 pool=manual        | AddressNotInPool
          address=192.0.2.230                    | AddressTaken
          address=192.0.2.231                    | AddressTaken
          address=192.0.2.232                    | ForeignOwner
          status=192.0.2.202                     | Assigned 192.0.2.202
          status=192.0.2.210                     | Assigned 192.0.2.210
          status=192.0.2.99                      | AddressNotInPool 192.0.2.99
          status=192.0.2.99 pool=lan             | Assigned 192.0.2.200
          status=192.0.2.202 address=192.0.2.201 | Assigned 192.0.2.201
          """)
  void newServiceGetsWhatItAsksForOrTheReason(String words, String outcome) {
    // Given
    sim.pool("manual", "addresses: [192.0.2.210], autoAssign: false");
    sim.pool("private", "addresses: [192.0.2.220], namespaces: [bank]");
    sim.pool("full", "addresses: [192.0.2.230-192.0.2.232]").pool("broken", "addresses: [x]");
    sim.strangers.put(IpAddress.of("192.0.2.231"), "shop/stranger");
    sim.around.foreign.add(IpAddress.of("192.0.2.232"));
    sim.service("older", "pool=full").settle();

    // When
    sim.service("web", words).settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          service             | at first | outcome
          pool=lan            | WAITING  | Assigned 192.0.2.201
          address=192.0.2.200 | WAITING  | ForeignOwner
          pool=lan            | HOLDS    | Assigned 192.0.2.200
          status=192.0.2.200  | WAITING  | Assigned 192.0.2.200
          """)
  void foreignAddressIsTakenBackOnlyIfItNeverWorked(String words, State atFirst, String outcome) {
    // Given
    sim.around.nodes.keySet().forEach(node -> sim.around.states.put(node, atFirst));
    sim.service("web", words).settle();

    // When
    sim.around.states.replaceAll((_, _) -> State.WAITING);
    sim.around.foreign.add(IpAddress.of("192.0.2.200"));

    // Then
    assertThat(sim.settle().outcome("web")).isEqualTo(outcome);
  }

  @Test
  void poolsWithRangesComeFirstByName() {
    // Given
    sim.around.serveVirtualIp("192.0.2.100");
    sim.pool("api", "controlPlaneEndpoint: main").pool("dmz", "addresses: [192.0.2.210]").settle();
    List<String> names = List.of("a", "b", "c", "d", "e");

    // When
    names.forEach(name -> sim.service(name, ""));

    // Then
    assertThat(names.stream().map(sim.settle()::address))
        .containsExactly("192.0.2.210", "192.0.2.200", "192.0.2.201", "192.0.2.202", "192.0.2.100");
  }

  @Test
  void serviceWithoutWishTakesNothingThatOthersHaveOrAskFor() {
    // When
    sim.service("any", "").service("asks", "address=192.0.2.200");
    sim.service("has", "status=192.0.2.201").settle();

    // Then
    assertThat(Stream.of("asks", "has", "any").map(sim::address))
        .containsExactly("192.0.2.200", "192.0.2.201", "192.0.2.202");
  }

  /** kube-proxy would send the traffic to either of the two. */
  @Test
  void addressIsNotGivenWhileTheStatusOfAPendingServiceHasIt() {
    // Given
    sim.pool("lan", LAN + ", namespaces: [shop]").service("old", "namespace=b status=192.0.2.200");

    // When
    sim.service("web", "address=192.0.2.200").settle();

    // Then
    assertThat(sim.outcome("old")).isEqualTo("NamespaceNotAllowed 192.0.2.200");
    assertThat(sim.outcome("web")).isEqualTo("AddressTaken");
  }

  @Test
  void addressThatHasBeenFreeLongestIsGivenFirst() {
    // Given
    sim.service("a", "").service("b", "").settle();
    for (String name : List.of("b", "a")) {
      sim.services.remove(name);
      sim.settle();
    }

    // When
    sim.service("c", "").service("d", "").service("e", "").settle();

    // Then
    assertThat(Stream.of("c", "d", "e").map(sim::address))
        .containsExactly("192.0.2.202", "192.0.2.201", "192.0.2.200");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          address=192.0.2.202 | Assigned 192.0.2.202
          pool=other          | Assigned 192.0.2.210
          ports=443 local=web | Assigned 192.0.2.200
          address=192.0.2.201 | AddressTaken 192.0.2.200
          address=soon        | InvalidRequest 192.0.2.200
          pool=missing        | NoPool 192.0.2.200
          """)
  void serviceKeepsItsAddressUntilItsNewWishCanBeMet(String words, String outcome) {
    // Given
    sim.pool("other", "addresses: [192.0.2.210]").service("web", "").service("db", "").settle();

    // When
    sim.service("web", words).settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {LAN, "addresses: [192.0.2.209]", "addresses: [x]", LAN + ", namespaces: [b]"})
  void addressOutlastsAnEditOfThePoolAndTheLossOfTheLedger(String spec) {
    // Given
    sim.service("web", "address=192.0.2.202").settle().service("web", "");

    // When
    sim.pool("lan", spec).loseConfigMap("lan");
    sim.settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo("Assigned 192.0.2.202");
    assertThat(sim.pools.get("lan").ledger().used()).containsExactly(IpAddress.of("192.0.2.202"));
  }

  @ParameterizedTest
  @CsvSource({"lan, other, 192.0.2.200, 192.0.2.210", "other, lan, 192.0.2.210, 192.0.2.200"})
  void ofTwoLeasesTheOneInTheStatusStays(
      String kept, String ended, String shown, IpAddress second) {
    // Given
    sim.pool("other", "addresses: [192.0.2.210]").service("web", "pool=" + kept).settle();
    String terms = sim.pools.get(kept).ledger().leases().getFirst().terms();
    sim.store(ended, List.of(new Ledger.Lease(second, "shop", "web", "web", terms, false)));

    // When
    sim.service("web", "").settle();

    // Then
    assertThat(sim.address("web")).isEqualTo(shown);
    assertThat(sim.pools.get(ended).ledger().leases()).isEmpty();
  }

  @Test
  void deletedPoolKeepsItsServicesAndTakesNoNewOnes() {
    // Given
    sim.service("web", "").settle();

    // When
    sim.deletePool("lan");
    sim.service("db", "").settle();

    // Then
    assertThat(sim.outcome("web")).isEqualTo("Assigned 192.0.2.200");
    assertThat(sim.outcome("db")).isEqualTo("PoolNotReady");
  }

  static Stream<Arguments> dangers() {
    return Stream.of(
        danger("PoolNotReady", around -> around.guarded = false),
        danger("PoolNotReady", around -> around.ipvsFound = true),
        danger("PoolNotReady", around -> around.endpoints.clear()),
        danger("PortReserved", a -> a.endpoints.getFirst().setSpec(Specs.with("port: 443"))));
  }

  @ParameterizedTest(name = "{index} {0}")
  @MethodSource("dangers")
  void serviceLosesTheAddressOfTheApiIfItEndangersIt(
      String outcome, Consumer<PoolSurroundings> danger) {
    // Given
    sim.around.serveVirtualIp("192.0.2.100");
    sim.pool("api", "controlPlaneEndpoint: main").service("web", "pool=api ports=443").settle();

    // When
    danger.accept(sim.around);

    // Then
    assertThat(sim.address("web")).isEqualTo("192.0.2.100");
    assertThat(sim.settle().outcome("web")).isEqualTo(outcome);
  }

  private static Arguments danger(String outcome, Consumer<PoolSurroundings> danger) {
    return arguments(outcome, danger);
  }
}
