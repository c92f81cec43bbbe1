package dev.mainstay.operator.pool.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.status.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServiceUpdateTest {
  private static final Condition OTHERS =
      new ConditionBuilder().withType("example.com/Checked").withStatus("True").build();

  private final SimulatedPools sim =
      new SimulatedPools().pool("lan", "addresses: [192.0.2.200/30]").settle();

  @Test
  void eachNewReasonAndEachNewAddressIsOneEvent() {
    // When
    Stream.of("pool=missing", "pool=other", "", "ports=443", "address=192.0.2.201", "address=x")
        .forEach(words -> sim.service("web", words).settleAndWait());

    // Then
    assertThat(sim.events)
        .containsExactly("web NoPool", "web Assigned", "web Assigned", "web InvalidRequest");
    assertThat(condition(ConditionType.ADDRESS_ASSIGNED).getMessage())
        .endsWith("Meanwhile the Service has 192.0.2.201 from AddressPool lan.");
  }

  @Test
  void transitionTimeStaysWhileTheStatusDoes() {
    // Given
    sim.service("web", "").settleAndWait();

    // When
    sim.service("web", "address=192.0.2.201").settle();

    // Then
    assertThat(condition(ConditionType.ADDRESS_ASSIGNED).getLastTransitionTime())
        .isEqualTo("2026-01-02T03:04:05Z");
  }

  @Test
  void reservedPortsAreListedOnlyWhileTheServiceHasTheAddressOfTheApi() {
    // Given
    sim.around.serveVirtualIp("192.0.2.100");
    sim.pool("api", "controlPlaneEndpoint: main").service("web", "pool=api").settle();
    Condition reserved = condition(ConditionType.PORTS_RESERVED);

    // When
    sim.service("web", "pool=lan").settle();

    // Then
    assertThat(reserved.getMessage()).matches("[0-9,-]+").contains(",8443,");
    assertThat(sim.condition("web", ConditionType.PORTS_RESERVED)).isEmpty();
  }

  @Test
  void releasedServiceKeepsOnlyTheConditionsOfOthers() {
    // Given
    Service service = sim.service("web", "").settle().services.get("web");
    service.getStatus().getConditions().add(OTHERS);
    sim.settle();

    // Then
    assertThat(ServiceUpdate.released(service))
        .isEqualTo(new ServiceUpdate(Optional.of(List.of()), List.of(OTHERS), List.of()));
  }

  @Test
  void releasedServiceKeepsTheAddressOfAnotherLoadBalancer() {
    // Given
    Service service = sim.service("web", "status=192.0.2.99").settle().services.get("web");

    // Then
    assertThat(ServiceUpdate.released(service).ingress()).isEmpty();
  }

  private Condition condition(ConditionType type) {
    return sim.condition("web", type).orElseThrow();
  }
}
