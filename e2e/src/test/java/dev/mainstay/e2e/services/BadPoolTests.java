package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.services.ServiceStage.LAN;
import static dev.mainstay.e2e.services.ServiceStage.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests of {@link ServiceFaultsE2E} in which a pool is wrong, or cannot give an address. */
interface BadPoolTests {
  ServiceStage stage();

  /** NET stands for the nodes' subnet. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          other-pool,    NET.231,         AddressOverlap
          node,          NET.12,          AddressOverlap
          virtual-ip,    NET.100,         AddressOverlap
          pod-range,     10.244.0.77,     AddressOverlap
          service-range, 10.96.3.3,       AddressOverlap
          reversed,      NET.140-NET.130, InvalidRange
          huge,          198.18.0.0-198.19.255.255, AddressOutsideSubnet
          """)
  default void wrongAddressesStallThePool(String pool, String entry, String reason) {
    // Given
    String addresses = entry.replace("NET", stage().cluster().subnet().prefix());

    // When
    stage().pools().apply(pool, addresses, ServiceStage.ON_WORKER);
    stage().services().apply(WebService.named(pool).tcp(80).from(pool));

    // Then
    assertThat(stage().pools().awaitStalled(pool, reason)).contains(addresses);
    assertThat(stage().services().awaitPending(pool, "PoolNotReady")).contains(pool);
  }

  @Test
  default void fullPoolGivesTheAddressThatBecomesFree() {
    // Given
    Services services = stage().services();
    stage().applySmallPool(stage().pools().address(130));
    String address = services.serve(WebService.named("early").tcp(80).from(SMALL));

    // When
    services.apply(WebService.named("late").tcp(80).from(SMALL));

    // Then
    assertThat(services.awaitPending("late", "PoolFull")).contains(SMALL);

    // When
    services.delete("early");

    // Then
    assertThat(services.awaitAddress("late")).isEqualTo(address);
    stage().assertAnswers(address, 80);
  }

  @Test
  default void addressInUseStaysWhenItsPoolShrinksOrIsDeleted() {
    // Given
    KubeadmCluster cluster = stage().cluster();
    Pools pools = stage().pools();
    stage().applySmallPool(pools.range(132, 133));
    String address =
        stage().services().serve(WebService.named("kept").tcp(80).at(pools.address(133)));
    stage().assertAnswers(address, 80);
    AddressWatch watch = AddressWatch.start(cluster, address);

    // When
    stage().applySmallPool(pools.address(132));

    // Then
    assertThat(pools.awaitStalled(SMALL, "AddressesInUse")).contains(address);

    // When
    stage().applySmallPool(pools.range(132, 133));
    pools.awaitReady(SMALL, 1);
    pools.delete(SMALL);

    // Then
    assertThat(pools.awaitStalled(SMALL, "AddressesInUse")).contains(address);
    assertThat(stage().services().address("kept")).isEqualTo(address);
    stage().assertAnswers(address, 80);
    ServiceStage.assertStayed(watch.stop());

    // When
    stage().services().delete("kept");

    // Then
    pools.awaitGone(SMALL);
    assertThat(cluster.kernelHolders(address, cluster.nodes())).isEmpty();
  }

  /**
   * The Service "steady" has an address of the old range, and its requests are checked afterwards.
   */
  @Test
  default void replacedAndGrowingRangeCostsNoRequest() {
    // Given
    Pools pools = stage().pools();
    Services services = stage().services();
    String steady = services.address(ServiceStage.STEADY);
    AddressWatch watch = AddressWatch.start(stage().cluster(), steady);
    try {
      // When
      pools.apply(LAN, pools.range(128, 199));

      // Then
      assertThat(pools.awaitStalled(LAN, "AddressesInUse")).contains(steady);

      // When more Services come than the reserve has instances, and one asks for a distant address
      services.apply(
          IntStream.range(0, 20)
              .mapToObj(i -> WebService.named("many-" + i).tcp(80))
              .toArray(WebService[]::new));
      String distant = services.serve(WebService.named("distant").tcp(80).at(pools.address(199)));

      // Then
      stage().assertAnswers(distant, 80);
      IntStream.range(0, 20)
          .forEach(i -> stage().assertAnswers(services.awaitAddress("many-" + i), 80));
    } finally {
      pools.apply(LAN, pools.range(200, 231));
    }
    stage().reset();
    ServiceStage.assertStayed(watch.stop());
  }

  @Test
  default void poolServesOnlyItsNamespaces() {
    // Given
    Pools pools = stage().pools();
    pools.apply(SMALL, pools.address(134), "namespaces: [ingress]", ServiceStage.ON_WORKER);

    // When
    stage().services().apply(WebService.named("outsider").tcp(80).from(SMALL));

    // Then
    assertThat(stage().services().awaitPending("outsider", "NamespaceNotAllowed"))
        .contains("spec.namespaces");
  }

  /** The lab's kernel may have no IPVS, so a bridge gets the name of its interface. */
  @Test
  default void poolGivesNothingWhileKubeProxyUsesIpvs() {
    KubeadmCluster cluster = stage().cluster();
    Services services = stage().services();

    // When
    cluster
        .exec(stage().worker(), "ip", "link", "add", "kube-ipvs0", "type", "bridge")
        .orThrow("ip link add");

    // Then
    try {
      assertThat(stage().pools().awaitStalled(LAN, "IPVSMode")).contains("kube-ipvs0");
      services.apply(WebService.named("waiting").tcp(80));
      assertThat(services.awaitPending("waiting", "PoolNotReady")).contains(LAN);
    } finally {
      cluster
          .exec(stage().worker(), "ip", "link", "delete", "kube-ipvs0")
          .orThrow("ip link delete");
    }
    stage().assertAnswers(services.awaitAddress("waiting"), 80);
  }
}
