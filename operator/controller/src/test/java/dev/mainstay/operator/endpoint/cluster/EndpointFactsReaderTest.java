package dev.mainstay.operator.endpoint.cluster;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which virtual IPs count as served. A recreated endpoint keeps using the data plane that
 * still runs.
 */
class EndpointFactsReaderTest {
  @ParameterizedTest
  @CsvSource({
    "# nothing of it, false",
    "# mainstay instance address=192.0.2.100/32 interface=eth0, true",
    "# mainstay instance address=192.0.2.10/32 interface=eth0, false",
  })
  void addressInWrittenConfigurationIsServed(String written, boolean served) {
    assertThat(
            EndpointFactsReader.served(
                List.of(VIP),
                NodeConfigs.read(Map.of("cp-1", written + "\n")),
                List.of(),
                EndpointView.NOTHING))
        .isEqualTo(served ? Set.of(VIP) : Set.of());
  }

  @Test
  void addressThatAnAgentReportsIsServedAlsoWithoutConfigMap() {
    // Given
    var report = EndpointSamples.report("cp-1", new Vrrp(VIP, "eth0", "BACKUP", null, false));
    var view = EndpointSamples.view(new NodeObservation("cp-1", report, Instant.EPOCH, 9));

    // Then
    assertThat(EndpointFactsReader.served(List.of(VIP), NodeConfigs.NONE, List.of(), view))
        .containsExactly(VIP);
  }

  @ParameterizedTest(
      name = "the older endpoint serves the address {0}, the younger one {1}: {2} wins")
  @CsvSource({
    "false, false, older",
    "true, false, older",
    "false, true, younger",
    "true, true, older",
  })
  void endpointThatServesAddressKeepsIt(boolean older, boolean younger, String winner) {
    // Given
    ControlPlaneEndpoint first = endpoint("older", "2026-01-01T00:00:00Z");
    ControlPlaneEndpoint second = endpoint("younger", "2026-01-02T00:00:00Z");
    BiPredicate<ControlPlaneEndpoint, IpAddress> serves =
        (e, a) -> e.getMetadata().getName().equals("older") ? older : younger;

    // Then
    assertThat(Precedence.comesFirst(first, second, serves)).isEqualTo(winner.equals("older"));
    assertThat(Precedence.comesFirst(second, first, serves)).isEqualTo(winner.equals("younger"));
  }

  private static ControlPlaneEndpoint endpoint(String name, String created) {
    var endpoint = new ControlPlaneEndpoint();
    endpoint.setMetadata(
        new ObjectMetaBuilder().withName(name).withCreationTimestamp(created).build());
    endpoint.setSpec(Specs.with(""));
    return endpoint;
  }

  /** Another cluster on the same subnet may have a node with the same name. */
  @Test
  void answerWithKnownNodeNameDoesNotMakeAddressServed() {
    // Given
    var answer = new AddressView("cp-1", true, Instant.EPOCH, null);
    var view = new EndpointView(Map.of(VIP, answer), Map.of(), List.of());

    // Then
    assertThat(EndpointFactsReader.served(List.of(VIP), NodeConfigs.NONE, List.of(), view))
        .isEmpty();
  }

  @Test
  void nodeWithOnlyIpv6IsNamedOnce() {
    // Given
    List<Node> nodes =
        List.of(
            node("both", Optional.of(VIP), "2001:db8::1"),
            node("six", Optional.empty(), "2001:db8::2"),
            node("new", Optional.empty(), "new.example.com"));
    Set<String> logged = new TreeSet<>();

    // Then
    assertThat(EndpointFactsReader.newlyIpv6Only(nodes, logged)).containsExactly("six");
    assertThat(EndpointFactsReader.newlyIpv6Only(nodes, logged)).isEmpty();
  }

  private static Node node(String name, Optional<IpAddress> internalIp, String address) {
    return new Node(
        name,
        Map.of(),
        internalIp.stream().toList(),
        List.of(address),
        List.of(),
        false,
        true,
        false);
  }
}
