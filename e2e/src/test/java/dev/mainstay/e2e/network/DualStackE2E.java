package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.Families;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Stranger;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebPods;
import dev.mainstay.e2e.services.WebService;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.Witnesses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** An endpoint with an address of each family, in a dual-stack cluster. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DualStackE2E {
  private static final String NAME = "dual-stack";
  private static final String SECOND = "second";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration LOOK = Duration.ofSeconds(1);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;
  private static Ipv6Address ipv6;
  private static String ipv4;

  @BeforeAll
  static void startWithIpv4Address() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).families(Families.DUAL_STACK).start();
    mainstay = Mainstay.install(cluster, "addressPools.enabled=true");
    ipv4 = mainstay.virtualIp();
    ipv6 = new Ipv6Address(mainstay);
    cluster.apply(Checkout.sample("endpoint.yaml").replace("172.30.0.100", ipv4));
    cluster.apply(mainstay.etcdSample());
    mainstay.awaitSettled(3, 1, LONG);
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @AfterEach
  void mend() {
    cluster.faults().mendAll();
    cluster.nodes().forEach(cluster::awaitReady);
    mainstay.withdrawSwitchover();
    mainstay.delete(SECOND);
  }

  /** Runs first, because it needs an endpoint without IPv6. */
  @Test
  @Order(1)
  void addingAnIpv6AddressDoesNotDisturbIpv4() {
    try (Scene scene = Scene.underLoad(mainstay)) {
      // When
      serveBoth();

      // Then
      OutageReport seen = scene.whole("an IPv6 address is added");
      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
    }
    Ipv6Address.assertIsNoSource(cluster, ipv6.holder());
  }

  @Test
  @Order(2)
  void port6443ReachesAllApiServers() {
    // Given
    serveBoth();
    LabNode client = cluster.others(ipv6.holder()).getFirst();

    try (var clients = RealClients.on(cluster, client, ipv6.address(), Mainstay.PORT, client)) {
      // When: without the redirect, only the holder's own API server would answer
      cluster.nodes().forEach(server -> clients.busyWatch(clients.connect(Route.HOST, server)));

      // Then
      assertThat(clients.awaitWorking(LIMIT)).isTrue();
    }
  }

  @Test
  @Order(3)
  void switchoverBreaksNoNewConnection() {
    // Given
    serveBoth();
    LabNode target = cluster.others(ipv6.holder()).getFirst();
    Instant before = Instant.now();

    try (var witnesses = new Witnesses(cluster, cluster.controlPlaneNodes(), ipv6.address());
        OutageProbe probe = Ipv6Address.patientClient(ipv6.address())) {
      // When
      mainstay.requestSwitchover(target);

      // Then
      var told = ipv6.awaitMove(before, target);
      OutageReport seen = probe.stop();
      assertThat(told.cause()).isEqualTo("Requested");
      witnesses.assertOutage(told, outage -> outage >= 0, seen.summary());
      Ipv6Address.assertOnlyRequestsInFlightFailed(seen);
    }
    assertThat(ipv6.holder()).isEqualTo(target);
    Ipv6Address.assertIsNoSource(cluster, ipv6.holder());
  }

  @Test
  @Order(4)
  void watchComesBackAfterTheHolderDies() {
    // Given
    serveBoth();

    // When, Then
    ipv6.assertSurvivesLossOfHolder();
  }

  /** Linux drops the IPv6 addresses of a link that goes down, and nobody adds them again here. */
  @Test
  @Order(5)
  void backupThatLostItsIpv6AddressIsReportedAndTakesNothing() {
    // Given
    serveBoth();
    mainstay.requestSwitchover(ipv6.holder());
    LabNode holder = ipv6.holder();
    Waiting.until(
        "one node has both addresses", LIMIT, LOOK, () -> mainstay.holder().equals(holder));
    LabNode backup = cluster.others(holder).getLast();
    AddressWatch addresses = AddressWatch.start(cluster, ipv6.address());

    try (OutageProbe first = Ipv6Address.patientClient(ipv4);
        OutageProbe second = Ipv6Address.patientClient(ipv6.address())) {
      // When
      cluster.faults().unplug(backup);
      cluster.faults().plugWithoutIpv6(backup);

      // Then
      String lacks = backup.name() + " lacks " + backup.address(Family.IPV6);
      var _ =
          mainstay.awaitEndpoint(
              "a warning says that " + lacks,
              LIMIT,
              e ->
                  Stream.ofNullable(e.getStatus().warnings())
                      .flatMap(List::stream)
                      .filter(w -> w.reason().equals("SourceAddressLost"))
                      .anyMatch(
                          w ->
                              w.message().contains(lacks)
                                  && w.message().contains("keep_addr_on_down")));
      for (OutageReport seen : List.of(first.stop(), second.stop())) {
        // The backup's API server was cut off for a moment, with its requests in flight.
        assertThat(seen.outages()).as(seen.summary()).allMatch(OutageReport.Outage::over);
        assertThat(seen.failuresByKind().keySet())
            .as(seen.summary())
            .doesNotContain(OutageReport.Failure.REFUSED, OutageReport.Failure.UNREACHABLE);
      }
    }
    AddressTimeline seen = addresses.stop();
    assertThat(seen.everHeld()).as(seen.summary()).containsExactly(holder.name());
    assertThat(mainstay.kernelHolders(cluster.nodes())).containsExactly(holder.name());
  }

  @Test
  @Order(6)
  void addressOfAForeignMachineIsRefused() {
    // Given
    String taken = cluster.virtualIp(Family.IPV6, 1);
    try (Stranger stranger = cluster.stranger(taken)) {
      // When
      new Ipv6Address(mainstay, SECOND, stranger.address()).apply("port: 7443");

      // Then
      awaitMessage(SECOND, "AddressInUse", taken);
      assertThat(cluster.kernelHolders(taken, cluster.nodes())).isEmpty();
    }
  }

  @Test
  @Order(7)
  void kubeVipIsRefused() {
    // Given
    String address = cluster.virtualIp(Family.IPV6, 2);

    // When
    new Ipv6Address(mainstay, SECOND, address).apply("provider: KubeVip", "port: 7443");

    // Then
    awaitMessage(SECOND, "NotSupportedByProvider", "IPv6");
    assertThat(cluster.kernelHolders(address, cluster.nodes())).isEmpty();
  }

  @Test
  @Order(8)
  void serviceGetsAnAddressOfEachFamilyAndBothFailOver() {
    // Given
    var pools = new Pools(cluster);
    var services = new Services(cluster);
    pools.apply(
        "lan",
        "\"%s\", \"%s\"".formatted(pools.range(200, 203), cluster.subnet().cidr(Family.IPV6)));
    // The leader keeps its power, so the status does not wait for an election.
    List<LabNode> withPod = cluster.others(mainstay.replicas().leader());
    new WebPods(cluster).startOn(withPod);
    pools.awaitReady("lan", 3);

    // When
    services.apply(WebService.named("web").dualStack().local().tcp(80));

    // Then
    List<String> addresses = services.awaitAddresses("web", 2);
    assertThat(addresses).map(Family::of).containsExactly(Family.IPV4, Family.IPV6);
    for (String address : addresses) {
      LabNode holder = pools.awaitHolderWithBackup("lan", address);
      assertThat(new ServiceProbe(address, 80).awaitAnswer()).isEqualTo(holder.name());
    }
    LabNode holder = pools.awaitHolderWithBackup("lan", addresses.getLast());
    services.apply(WebService.named("node").dualStack().tcp(80).at(holder.address(Family.IPV6)));
    assertThat(services.awaitReason("node", Services.ASSIGNED, "AddressTaken"))
        .contains(holder.name());
    services.delete("node");
    assertNodePortsAreClosed(addresses.getLast(), holder);
    Ipv6Address.assertIsNoSource(cluster, holder);

    // When
    cluster.faults().killNode(holder);

    // Then
    LabNode backup = withPod.get(1 - withPod.indexOf(holder));
    for (String address : addresses) {
      assertThat(new ServiceProbe(address, 80).awaitAnswer()).isEqualTo(backup.name());
      pools.awaitHolder("lan", address, backup);
    }
  }

  /** Runs last, because adding the address again would take another roll-out. */
  @Test
  @Order(9)
  void removedAddressLeavesNothingBehind() {
    // Given
    serveBoth();

    // When
    mainstay.setVirtualIps(ipv4);

    // Then
    Waiting.until("the change is rolled out", LONG, LOOK, mainstay::rolledOut);
    for (LabNode node : cluster.nodes()) {
      String script =
          "ip -6 -o address show to %s; nft list tables ip6 | grep 'mainstay_[0-9]'"
              .formatted(ipv6.address());
      var _ =
          Waiting.untilSeen(
              node.name() + " has neither the address nor a table for it",
              LIMIT,
              LOOK,
              () -> cluster.exec(node, "sh", "-c", script).stdout(),
              String::isBlank);
    }
    assertThat(mainstay.kernelHolders(cluster.nodes())).hasSize(1);
  }

  private static void serveBoth() {
    mainstay.setVirtualIps(ipv4, ipv6.address());
    ipv6.awaitReady();
    mainstay.awaitTolerance(1, LONG);
  }

  private static void assertNodePortsAreClosed(String address, LabNode holder) {
    // The lab's nodes have no SSH server.
    String listen =
        "setsid timeout 120 socat TCP6-LISTEN:22,fork,reuseaddr /dev/null >/dev/null 2>&1 </dev/null &";
    cluster.exec(holder, "sh", "-c", listen).orThrow("socat");
    for (int port : List.of(22, 10250, Mainstay.PORT)) {
      Waiting.until(
          holder.name() + " answers on port " + port + " of its own address",
          LIMIT,
          LOOK,
          new ServiceProbe(holder.address(Family.IPV6), port)::connects);
      assertThat(new ServiceProbe(address, port).connects())
          .as("port %d of %s", port, address)
          .isFalse();
    }
  }

  /** Waits until reason and message of one condition contain all these texts. */
  private static void awaitMessage(String endpoint, String... texts) {
    var _ =
        mainstay.awaitEndpoint(
            endpoint,
            "a condition says " + List.of(texts),
            LIMIT,
            e ->
                Stream.ofNullable(e.getStatus().conditions())
                    .flatMap(List::stream)
                    .map(c -> c.reason() + " " + c.message())
                    .anyMatch(said -> Stream.of(texts).allMatch(said::contains)));
  }
}
