package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.Families;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebPods;
import dev.mainstay.e2e.services.WebService;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Mainstay on nodes that have no IPv4 address. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class Ipv6OnlyE2E {
  private static final String NAME = "ipv6-only";
  private static final Duration LOOK = Duration.ofSeconds(1);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;
  private static Ipv6Address ipv6;

  @BeforeAll
  static void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).families(Families.IPV6).start();
    mainstay = Mainstay.install(cluster, "addressPools.enabled=true");
    ipv6 = new Ipv6Address(mainstay);
    cluster.apply(mainstay.etcdSample());
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @AfterEach
  void mend() {
    cluster.faults().mendAll();
    cluster.nodes().forEach(cluster::awaitReady);
    mainstay.delete("wrong");
  }

  /** Runs first, because it needs a cluster without an endpoint. */
  @Test
  @Order(1)
  void addressThatWasAddedByHandIsAdopted() {
    // Given: with the subnet's prefix length and not deprecated, as people often do
    LabNode node = cluster.node("cp-2");
    cluster
        .exec(node, "ip", "address", "add", ipv6.address() + "/64", "dev", "eth0", "nodad")
        .orThrow("ip address add");

    try (OutageProbe probe = Ipv6Address.patientClient(ipv6.address())) {
      // When
      serve();

      // Then
      OutageReport seen = probe.stop();
      assertThat(seen.failed()).as(seen.summary()).isZero();
    }
    assertThat(ipv6.holder()).isEqualTo(node);
    assertThat(mainstay.endpoint().getStatus().endpoint())
        .isEqualTo("https://[" + ipv6.address() + "]:6443");
    Ipv6Address.assertIsNoSource(cluster, node);
  }

  @Test
  @Order(2)
  void topologyProvesTheQuorum() {
    // When
    mainstay.awaitTolerance(1, LONG);

    // Then
    assertThat(mainstay.etcd().at("/status/quorum/participating").asInt()).isEqualTo(3);
    assertThat(mainstay.etcdLeader()).isEqualTo(new EtcdLeader(cluster).node());
  }

  @Test
  @Order(3)
  void pagesAndMetricsAnswerOnBothLoopbackAddresses() {
    // Given
    serve();
    LabNode holder = ipv6.holder();

    // When, Then
    for (String host : List.of("127.0.0.1", "[::1]")) {
      awaitPage(holder, host + ":9430/", "VIRTUAL IP " + ipv6.address() + " (main) answers");
      awaitPage(
          holder,
          host + ":9430/metrics",
          "mainstay_endpoint_answering{address=\"%s\",endpoint=\"main\"} 1.0"
              .formatted(ipv6.address()));
      awaitPage(
          holder, host + ":9430/metrics", "mainstay_etcd_quorum_available{topology=\"main\"} 1.0");
      awaitPage(holder, host + ":9444/status", ipv6.address());
      awaitPage(holder, host + ":9444/metrics/lb-a", "haproxy_");
    }
  }

  @Test
  @Order(4)
  void serviceGetsAnIpv6Address() {
    // Given
    var pools = new Pools(cluster);
    pools.apply("lan", "\"" + pools.range(Family.IPV6, 200, 203) + "\"");
    new WebPods(cluster).startOn(List.of(cluster.node("cp-3")));

    // When
    String address = new Services(cluster).serve(WebService.named("web").tcp(80).udp(53));

    // Then
    assertThat(address).isEqualTo(cluster.subnet().address(Family.IPV6, 200));
    assertThat(new ServiceProbe(address, 80).awaitAnswer()).isEqualTo("cp-3");
    assertThat(new ServiceProbe(address, 53).awaitDatagram()).isEqualTo("cp-3");
  }

  @Test
  @Order(5)
  void ipv4AddressIsRefusedWithTheCause() {
    // When
    new Ipv6Address(mainstay, "wrong", cluster.virtualIp(Family.IPV4, 1)).apply("port: 7443");

    // Then
    var refused =
        mainstay.awaitEndpoint(
            "wrong", "it is Stalled", LONG, e -> Conditions.status(e, "Stalled").equals("True"));
    assertThat(Conditions.find(refused, "Stalled").orElseThrow().message())
        .contains("spec.virtualIPs has only IPv4 addresses", "--node-ip");
  }

  @Test
  @Order(6)
  void watchComesBackAfterTheHolderDies() {
    // Given
    serve();
    mainstay.awaitTolerance(1, LONG);

    // When, Then
    ipv6.assertSurvivesLossOfHolder();
  }

  /** Runs last, because other tests should not depend on a cluster that was restored. */
  @Test
  @Order(7)
  void backupBringsTheClusterBack() {
    // Given
    serve();
    mainstay.awaitTolerance(1, LONG);
    var backups = new BackupGuide(mainstay);
    backups.awaitIdle();
    cluster.kubectl("create", "configmap", "before-backup").orThrow("create");
    LabNode node = cluster.node(backups.takeNow().node());
    cluster.kubectl("create", "configmap", "after-backup").orThrow("create");
    backups.destroyAllData();

    // When
    System.out.println(backups.restoreOn(node));
    backups.rejoin(node);

    // Then
    mainstay.awaitSettled(3, 1, LONG);
    String server = "--server=https://" + Family.hostPort(ipv6.address(), Mainstay.PORT);
    String maps =
        Waiting.untilSeen(
            "the API answers on the virtual IP",
            LONG,
            LOOK,
            () ->
                cluster
                    .kubectl(server, "--request-timeout=5s", "get", "configmaps", "-o", "name")
                    .orThrow("list"),
            names -> !names.isEmpty());
    assertThat(maps).contains("configmap/before-backup").doesNotContain("after-backup");
  }

  private static void serve() {
    cluster.apply(mainstay.endpointSample());
    ipv6.awaitReady();
  }

  private static void awaitPage(LabNode node, String url, String text) {
    var _ =
        Waiting.untilSeen(
            url + " has " + text,
            Duration.ofSeconds(30),
            LOOK,
            () -> cluster.exec(node, "curl", "-gsSf", "-m", "3", url).orThrow("curl " + url),
            page -> page.contains(text));
  }
}
