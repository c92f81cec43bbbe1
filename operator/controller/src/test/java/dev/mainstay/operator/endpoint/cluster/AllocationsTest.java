package dev.mainstay.operator.endpoint.cluster;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Candidate;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Ports;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.VirtualIPStatus;
import dev.mainstay.operator.endpoint.plan.AllocationCheck;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Allocation.VrrpMember;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllocationsTest {
  private static final String INSTANCE =
      "{\"slot\":1,\"instances\":{\"192.0.2.7\":{\"routerId\":7,\"seats\":{}}}}";

  private final Allocations allocations = new Allocations(new ObjectMapper(), "mainstay-system");

  @ParameterizedTest(name = "slot {0}, router id {1}: {2}")
  @CsvSource({"0, 52, false", "1, 51, false", "1, 52, true"})
  void claimFailsWhenAnotherEndpointHasOneOfTheNumbers(int slot, int routerId, boolean free) {
    // Given
    allocations.claim("first", allocation(0, 51));

    // When
    Optional<String> other = allocations.claim("second", allocation(slot, routerId));

    // Then
    assertThat(other).isEqualTo(free ? Optional.empty() : Optional.of("first"));
    assertThat(numbers("second").slots().own().isPresent()).isEqualTo(free);
  }

  @Test
  void claimCanBeRepeatedAndIsFreeAfterItsRelease() {
    // When, Then
    assertThat(allocations.claim("first", allocation(0, 51))).isEmpty();
    assertThat(allocations.claim("first", allocation(0, 51))).isEmpty();
    allocations.release("first");
    assertThat(allocations.claim("second", allocation(0, 51))).isEmpty();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"slot":1,"instances":{}}                                    |
          {"slot":1,"instances":{},"since":"1.1"}                      |
          {"slot":1,"instances":{"192.0.2.7":{"routerId":7,"seats":{"a":{"priority":9,"iface":"e","new":1}}}}} |
          {"slot":1                                                    | not the JSON
          {"instances":{}}                                             | not the JSON
          {"slot":8,"instances":{}}                                    | there is no slot 8
          {"slot":1}                                                   | not the JSON
          {"slot":1,"instances":{"192.0.2.7":{"seats":{}}}}            | not the JSON
          {"slot":1,"instances":{"192.0.2.7":{"routerId":256,"seats":{}}}} | there is no router id 256
          null                                                         | it is empty
          """)
  void damagedAnnotationIsFoundAndUnknownFieldsAreAccepted(String text, @Nullable String why) {
    // When
    AllocationCheck numbers =
        numbers("main", config("a", text), config("b", "{\"slot\":0,\"instances\":{}}"));

    // Then
    assertThat(numbers.slots().others()).containsKey("b");
    assertThat(numbers.slots().others().containsKey("a")).isEqualTo(why == null);
    if (why != null) {
      assertThat(numbers.damaged().get("a"))
          .contains("mainstay.dev/allocation of ConfigMap mainstay-a-vip is damaged", why);
    }
  }

  @Test
  void endpointWithItsOwnAnnotationDamagedIsNotRenumbered() {
    assertThatThrownBy(() -> numbers("main", config("main", "null")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("it is empty")
        .hasMessageContaining("-n mainstay-system delete configmap mainstay-main-vip");
  }

  @Test
  void writtenNumbersOfDeletedResourceAreLeftovers() {
    // When
    AllocationCheck numbers =
        numbers(
            "main",
            config("living", "{\"slot\":0,\"instances\":{}}"),
            config("deleted", "{\"slot\":1,\"instances\":{}}"));

    // Then
    assertThat(numbers.slots().others()).containsOnlyKeys("living", "deleted");
    assertThat(numbers.leftovers().names()).containsExactly("deleted");
  }

  /** It may have been refused, and then no node ever had its address. */
  @ParameterizedTest
  @CsvSource({"true, main", "false, "})
  void deletedResourceServesItsAddressesOnlyIfNodesWereConfigured(
      boolean configured, @Nullable String owner) {
    // Given
    ConfigMap config = config("main", INSTANCE);
    if (configured) {
      config.setData(Map.of("cp-1.conf", "text"));
    }

    // When
    AllocationCheck numbers = numbers("other", config);

    // Then
    assertThat(numbers.leftovers().owner(ip("192.0.2.7")).orElse(null)).isEqualTo(owner);
    assertThat(numbers.leftovers().names()).containsExactly("main");
  }

  @Test
  void lostNumbersComeBackFromTheStatus() {
    // When
    Optional<Allocation> found = Allocations.lost(status(new Ports(9453, 9454)));

    // Then
    var seats =
        Map.of("b", new VrrpMember(254, "eth1", null), "a", new VrrpMember(170, "eth1", null));
    var instance = new Allocation.Instance(77, seats);
    assertThat(found).contains(new Allocation(1, Map.of(ip("192.0.2.100"), instance)));
  }

  @Test
  void statusWithoutExistingSlotGivesNoNumbers() {
    assertThat(Allocations.lost(null)).isEmpty();
    assertThat(Allocations.lost(status(null))).isEmpty();
    assertThat(Allocations.lost(status(new Ports(9433, 9434)))).isEmpty();
  }

  @Test
  void statusBeforeTheFirstRollOutGivesNoNumbers() {
    assertThat(Allocations.lost(status(new Ports(9453, 9454), null))).isEmpty();
  }

  private AllocationCheck numbers(String name, ConfigMap... configMaps) {
    var endpoint = new ControlPlaneEndpoint();
    endpoint.setMetadata(new ObjectMetaBuilder().withName(name).build());
    return allocations.numbers(endpoint, List.of(configMaps), Set.of(name, "living"));
  }

  private static Allocation allocation(int slot, int routerId) {
    return new Allocation(
        slot, Map.of(ip("192.0.2.100"), new Allocation.Instance(routerId, Map.of())));
  }

  private static ConfigMap config(String endpoint, String allocation) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(Names.vip(endpoint))
        .addToLabels(Labels.ENDPOINT, endpoint)
        .addToAnnotations(Labels.ALLOCATION, allocation)
        .endMetadata()
        .build();
  }

  private static ControlPlaneEndpointStatus status(Ports ports) {
    return status(ports, new FailoverStatus(0L, null, null, null));
  }

  private static ControlPlaneEndpointStatus status(Ports ports, FailoverStatus failover) {
    var vip =
        new VirtualIPStatus(
            "192.0.2.100",
            "eth1",
            "b",
            null,
            null,
            77,
            List.of(new Candidate("a", 170), new Candidate("b", 254)),
            null);
    return new ControlPlaneEndpointStatus(
        1L,
        null,
        null,
        null,
        null,
        List.of(vip),
        null,
        ports,
        failover,
        null,
        List.of(),
        null,
        null);
  }
}
