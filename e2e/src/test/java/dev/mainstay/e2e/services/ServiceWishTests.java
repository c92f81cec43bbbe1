package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.Stranger;
import dev.mainstay.e2e.schema.BadEndpoint;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The tests of {@link ServiceFaultsE2E} in which Services ask for addresses and ports. */
interface ServiceWishTests {
  ServiceStage stage();

  @Test
  default void servesTcpAndUdp() {
    // When
    String address = stage().services().serve(WebService.named("both").tcp(53).udp(53));

    // Then
    stage().assertAnswers(address, 53);
    assertThat(new ServiceProbe(address, 53).awaitDatagram()).isIn("cp-3", "worker-1");
  }

  @Test
  default void servicesWithOneKeyShareAnAddress() {
    // Given
    Services services = stage().services();
    String first =
        services.serve(
            WebService.named("http").tcp(80).annotated("mainstay.dev/sharing-key", "site"));

    // When
    String second =
        services.serve(
            WebService.named("https").tcp(443).annotated("mainstay.dev/sharing-key", "site"));

    // Then
    assertThat(second).isEqualTo(first);
    stage().assertAnswers(first, 80);
    stage().assertAnswers(first, 443);
  }

  @Test
  default void meetsTheWishesWrittenForOtherLoadBalancers() {
    // Given
    Pools pools = stage().pools();
    Map<Integer, WebService> wishes =
        Map.of(
            221, WebService.named("field").loadBalancerIp(pools.address(221)),
            222,
                WebService.named("metallb")
                    .annotated("metallb.io/loadBalancerIPs", pools.address(222)),
            223,
                WebService.named("old-metallb")
                    .annotated("metallb.universe.tf/loadBalancerIPs", pools.address(223)),
            224,
                WebService.named("kube-vip")
                    .annotated("kube-vip.io/loadbalancerIPs", pools.address(224)));

    // When
    stage()
        .services()
        .apply(wishes.values().stream().map(s -> s.tcp(80)).toArray(WebService[]::new));

    // Then
    wishes.forEach(
        (host, service) -> {
          assertThat(stage().services().awaitAddress(service.name()))
              .isEqualTo(pools.address(host));
          stage().assertAnswers(pools.address(host), 80);
        });
  }

  /** Steps 2 and 3 of the move from another load balancer. */
  @Test
  default void serviceWithoutClassKeepsTheAddressInItsStatus() {
    // Given
    Services services = stage().services();
    String address = stage().pools().address(229);
    services.apply(
        WebService.named("moved").tcp(80).withClass(null),
        WebService.named("other-class").tcp(80).withClass("example.com/other"));
    String status =
        "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"%s\"}]}}}".formatted(address);
    stage()
        .cluster()
        .kubectl("patch", "service", "moved", "--subresource=status", "--type=merge", "-p", status)
        .orThrow("patch the status");

    // When
    var _ = Pools.enableWithoutClass(stage().mainstay());

    // Then
    var _ = services.awaitReason("moved", Services.ASSIGNED, "Assigned");
    assertThat(services.address("moved")).isEqualTo(address);
    stage().assertAnswers(address, 80);
    assertThat(services.address("other-class")).isEmpty();
    assertThat(services.get("other-class").at("/status/conditions")).isEmpty();
  }

  @Test
  default void secondServiceGetsNeitherTheAddressNorThePortOfTheFirst() {
    // Given
    Services services = stage().services();
    String address =
        services.serve(WebService.named("owner").tcp(80).at(stage().pools().address(220)));

    // When
    services.apply(
        WebService.named("same-port").tcp(80).at(address),
        WebService.named("same-address")
            .tcp(81)
            .at(address)
            .annotated("mainstay.dev/sharing-key", "other"));

    // Then
    assertThat(services.awaitPending("same-port", "PortTaken")).contains("default/owner");
    assertThat(services.awaitPending("same-address", "AddressTaken")).contains(address);
    assertThat(services.address("owner")).isEqualTo(address);
    stage().assertAnswers(address, 80);
  }

  @Test
  default void addressOfAForeignMachineIsGivenOnlyWhenThatIsGone() {
    // Given
    KubeadmCluster cluster = stage().cluster();
    Services services = stage().services();
    String address = stage().pools().address(230);
    try (Stranger stranger = cluster.stranger(address)) {
      // When
      services.apply(WebService.named("foreign").tcp(80).at(stranger.address()));

      // Then
      assertThat(services.awaitPending("foreign", "ForeignOwner")).contains(address);
      assertThat(cluster.kernelHolders(address, cluster.nodes())).isEmpty();
    }
    assertThat(services.awaitAddress("foreign")).isEqualTo(address);
    stage().assertAnswers(address, 80);
  }

  @Test
  default void endpointDoesNotGetTheAddressOfAService() {
    // Given
    String address = stage().services().address(ServiceStage.STEADY);
    try {
      // When
      stage().cluster().apply(BadEndpoint.yaml(address, 7443, ""));

      // Then
      var refused =
          stage()
              .mainstay()
              .awaitEndpoint(
                  "bad",
                  "the endpoint is stalled",
                  LONG,
                  e -> Conditions.status(e, "Stalled").equals("True"));
      var stalled = Conditions.find(refused, "Stalled").orElseThrow();
      assertThat(stalled.reason()).isEqualTo("AddressTaken");
      assertThat(stalled.message()).contains(address);
    } finally {
      stage().mainstay().delete("bad");
    }
  }
}
