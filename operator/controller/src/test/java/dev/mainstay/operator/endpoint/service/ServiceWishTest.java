package dev.mainstay.operator.endpoint.service;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.Words;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceWishTest {
  private final EndpointFacts seen =
      new SnapshotBuilder(
              Specs.of(
                  "virtualIPs: [{address: 192.0.2.101}, {address: 192.0.2.100}], port: 8443,"
                      + " kubernetesService: VirtualIP"))
          .node("cp-1", ip("192.0.2.11"), false)
          .build();

  @Test
  void firstAddressIsOfferedButDoesNotAnswerBeforeTheRollOut() {
    // When
    ServiceWish wish = ServiceWish.of(seen, Family.IPV4, false, seen.name(), 6443);

    // Then
    assertThat(wish.wanted()).isTrue();
    assertThat(wish.refusal()).isEmpty();
    assertThat(wish.virtualIp().text()).isEqualTo("192.0.2.101:8443");
    assertThat(wish.answers()).isFalse();
    assertThat(wish.apiServers().text()).isEqualTo("192.0.2.11:6443");
  }

  @ParameterizedTest
  @CsvSource({"1, cp-2, true", "0, cp-1 cp-2, false"})
  void addressAnswersThroughTheApiServerOfANodeThatLeaves(int up, String down, boolean answers) {
    // Given: cp-1 is no longer selected
    var twin = new LoadBalancer(true, up, "h", true, Map.of(), Words.of(down));
    EndpointFacts leaving =
        new SnapshotBuilder(Specs.of("virtualIPs: [{address: 192.0.2.100}]"))
            .node("cp-2", ip("192.0.2.12"), false)
            .written("cp-2", "# mainstay instance address=192.0.2.100/32 interface=eth0\n")
            .report("cp-2", EndpointSamples.report("cp-2", Map.of("lb-a", twin)))
            .answer(ip("192.0.2.100"), new AddressView("cp-2", true, SnapshotBuilder.NOW, null))
            .build();

    // When
    ServiceWish wish = ServiceWish.of(leaving, Family.IPV4, false, leaving.name(), 6443);

    // Then
    assertThat(wish.answers()).isEqualTo(answers);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          OLDEST, OPERATOR_PORT, REASON,               REMEDY
          first,  6443,          ServiceTaken,         older ControlPlaneEndpoint first
          main,   7443,          OperatorNeedsService, --set operator.apiServerPort=6443
          """)
  void refusalNamesTheRemedy(String oldest, int operatorPort, String reason, String remedy) {
    // When
    var refusal =
        ServiceWish.of(seen, Family.IPV4, false, oldest, operatorPort).refusal().orElseThrow();

    // Then
    assertThat(refusal.reason().text()).isEqualTo(reason);
    assertThat(refusal.message()).contains(remedy);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          SECOND_READY, DOWN, ADDRESSES
          true,         '',   192.0.2.1 192.0.2.2
          false,        '',   192.0.2.1
          true,         cp-1, 192.0.2.2
          false,        cp-1, 192.0.2.1 192.0.2.2
          """)
  void podsGetTheApiServersThatWork(boolean secondReady, String down, String addresses) {
    // When
    List<IpAddress> found =
        ServiceWish.apiServers(
            List.of(node(1, true), node(2, secondReady)), Family.IPV4, List.of(down));

    // Then
    assertThat(IpAddress.join(" ", found)).isEqualTo(addresses);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          SERVICE, VIRTUAL_IPS,             OFFERED,             API_SERVERS,         REFUSAL
          IPV4,    2001:db8::100 192.0.2.9, 192.0.2.9:6443,      192.0.2.11:6443,
          IPV6,    192.0.2.9 2001:db8::100, [2001:db8::100]:6443, [2001:db8::11]:6443,
          IPV6,    192.0.2.9,               no address,          [2001:db8::11]:6443, ServiceNotIPv4
          IPV4,    2001:db8::100,           no address,          192.0.2.11:6443,     ServiceNotIPv6
          """)
  void serviceGetsAddressesOfItsFamily(
      Family service, String virtualIps, String offered, String apiServers, String refusal) {
    // Given
    String entries =
        Stream.of(virtualIps.split(" "))
            .map("{address: '%s'}"::formatted)
            .collect(Collectors.joining(", "));
    var node =
        new NodeFacts(
            "cp-1", List.of(ip("192.0.2.11"), ip("2001:db8::11")), false, Optional.empty());
    EndpointFacts both =
        new SnapshotBuilder(Specs.of("virtualIPs: [" + entries + "]")).nodes(List.of(node)).build();

    // When
    ServiceWish wish = ServiceWish.of(both, service, false, both.name(), 6443);

    // Then
    assertThat(wish.virtualIp().text()).isEqualTo(offered);
    assertThat(wish.apiServers().text()).isEqualTo(apiServers);
    assertThat(wish.refusal().map(line -> line.reason().text()).orElse(null)).isEqualTo(refusal);
  }

  private static Node node(int i, boolean ready) {
    return new Node(
        "cp-" + i,
        Map.of(),
        IpAddress.parse("192.0.2." + i).stream().toList(),
        List.of(),
        List.of(),
        false,
        ready,
        false);
  }
}
