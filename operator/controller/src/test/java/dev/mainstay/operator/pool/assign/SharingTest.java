package dev.mainstay.operator.pool.assign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharingTest {
  private static final String ACROSS = "addresses: [192.0.2.200/30], shareAcrossNamespaces: true";

  private final SimulatedPools sim = new SimulatedPools();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          FIRST               | SECOND                                          | OUTCOME
          key=k               | key=k ports=443                                 | Assigned 192.0.2.200
          key=k               | key=k ports=80/UDP                              | Assigned 192.0.2.200
          key=k local=web     | key=k ports=443 local=web                       | Assigned 192.0.2.200
          address=192.0.2.200 | address=192.0.2.200 ports=443                   | Assigned 192.0.2.200
          key=k               | key=other ports=443                             | Assigned 192.0.2.201
          key=k               | key=k ports=443 namespace=b                     | Assigned 192.0.2.201
          key=k               | key=k ports=443,80                              | PortTaken
          key=k               | key=k ports=443 local=web                       | AddressTaken
          key=k local=web     | key=k ports=443 local=db                        | AddressTaken
          key=k local=        | key=k ports=443 local=                          | AddressTaken
          ''                  | address=192.0.2.200 ports=443                   | AddressTaken
          key=k               | address=192.0.2.200 ports=443 key=other         | AddressTaken
          key=k               | address=192.0.2.200 ports=443 key=k namespace=b | AddressTaken
          """)
  void onRange(String first, String second, String outcome) {
    // Given
    sim.pool("lan", "addresses: [192.0.2.200/30]").service("first", first).settle();

    // When
    sim.service("second", second).settle();

    // Then
    assertThat(sim.outcome("first")).isEqualTo("Assigned 192.0.2.200");
    assertThat(sim.outcome("second")).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ports=443 namespace=b | Assigned 192.0.2.100
          ports=80 namespace=b  | PortTaken
          ports=443,8443        | PortReserved
          ports=22/UDP          | PortReserved
          ports=443 local=web   | TrafficPolicy
          """)
  void onAddressOfEndpoint(String second, String outcome) {
    // Given
    sim.around.serveVirtualIp("192.0.2.100");
    sim.pool("api", "controlPlaneEndpoint: main").service("first", "").settle();

    // When
    sim.service("second", second).settle();

    // Then
    assertThat(sim.outcome("second")).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          FIRST               | SECOND, IN ANOTHER NAMESPACE                  | OUTCOME
          key=k               | key=k ports=53                                | Assigned 192.0.2.200
          key=k               | key=k ports=53 address=192.0.2.200            | Assigned 192.0.2.200
          key=k               | key=k ports=53 status=192.0.2.200             | Assigned 192.0.2.200
          key=k               | key=k ports=53 status=192.0.2.202             | Assigned 192.0.2.202
          key=k               | key=other ports=53                            | Assigned 192.0.2.201
          key=k               | key=k                                         | Assigned 192.0.2.201
          key=k local=web     | key=k ports=53 local=web                      | Assigned 192.0.2.201
          key=k               | key=k address=192.0.2.200                     | PortTaken
          key=k local=web     | key=k ports=53 local=web address=192.0.2.200  | AddressTaken
          address=192.0.2.200 | ports=53 address=192.0.2.200                  | AddressTaken
          """)
  void acrossNamespaces(String first, String second, String outcome) {
    // Given
    sim.pool("lan", ACROSS).service("first", first).settle();

    // When
    sim.service("second", "namespace=b " + second).settle();

    // Then
    assertThat(sim.outcome("first")).isEqualTo("Assigned 192.0.2.200");
    assertThat(sim.outcome("second")).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(strings = {"namespaces: [shop]", "autoAssign: false"})
  void keyOfAnotherNamespaceOpensNoPool(String limit) {
    // Given
    sim.pool("lan", ACROSS + ", " + limit).pool("open", "addresses: [192.0.2.210]");
    sim.service("first", "key=k pool=lan").settle();

    // When
    sim.service("second", "namespace=b key=k ports=53").settle();

    // Then
    assertThat(sim.outcome("second")).isEqualTo("Assigned 192.0.2.210");
  }

  @Test
  void addressOfTheOwnNamespaceComesFirst() {
    // Given
    sim.pool("lan", ACROSS).service("other", "namespace=b key=k").service("own", "key=k").settle();

    // When
    sim.service("new", "key=k ports=53").settle();

    // Then
    assertThat(sim.address("new")).isEqualTo(sim.address("own")).isNotEqualTo(sim.address("other"));
  }

  @Test
  void endOfSharingAcrossNamespacesConcernsOnlyNewServices() {
    // Given
    sim.pool("lan", ACROSS).service("first", "key=k");
    sim.service("second", "namespace=b key=k ports=53").settle();

    // When
    sim.pool("lan", "addresses: [192.0.2.200/30]");
    sim.service("third", "namespace=c key=k ports=443 address=192.0.2.200").settle();

    // Then
    assertThat(sim.outcome("first")).isEqualTo("Assigned 192.0.2.200");
    assertThat(sim.outcome("second")).isEqualTo("Assigned 192.0.2.200");
    assertThat(sim.outcome("third")).isEqualTo("AddressTaken");
  }

  @Test
  void editThatEndsTheSharingCostsTheEditedServiceTheAddress() {
    // Given
    sim.pool("lan", "addresses: [192.0.2.200/30]");
    sim.service("first", "key=k").service("second", "key=k ports=443").settle();

    // When
    sim.service("first", "key=k ports=443").settle();

    // Then
    assertThat(sim.outcome("first")).isEqualTo("PortTaken");
    assertThat(sim.outcome("second")).isEqualTo("Assigned 192.0.2.200");
  }

  @Test
  void nodesLearnThePortsOfAllServicesOfAnAddress() {
    // When
    sim.pool("lan", "addresses: [192.0.2.200]").service("tls", "key=k ports=443 local=web");
    sim.service("plain", "key=k ports=80,53/UDP local=web").settle();

    // Then
    PoolConfig.Use use = sim.config("lan").use(IpAddress.of("192.0.2.200")).orElseThrow();
    assertThat(use.ports()).hasToString("[53/UDP, 80/TCP, 443/TCP]");
    assertThat(use.healthPorts()).hasSize(2);
  }
}
