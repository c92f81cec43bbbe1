package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.services.ServiceStage.LAN;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.ServiceStage;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebPods;
import dev.mainstay.e2e.services.WebService;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Mainstay beside its {@link Neighbours}. Each test builds on the ones before it. */
@RequiresDocker
@Tag("whole")
@ExtendWith(StopAfterFailure.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NeighboursE2E {
  private static final String NAME = "neighbours";

  /** kube-proxy's health check. It listens on all addresses, and the docs do not open it. */
  private static final int CLOSED_PORT = 10256;

  private Neighbours neighbours;
  private KubeadmCluster cluster;
  private Mainstay mainstay;

  /** Has the virtual IP of the API and {@link #localService}. */
  private LabNode holder;

  /** The addresses of two Services, with the traffic policies Local and Cluster. */
  private String localService;

  private String clusterService;

  @BeforeAll
  void start() throws IOException {
    SharedCluster.remove();
    neighbours = Neighbours.start(NAME);
    cluster = neighbours.cluster();
  }

  @AfterAll
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(1)
  void addressAddedByHandIsNotTakenForTheNodes() {
    assertThat(neighbours.run(cluster.nodes().getFirst(), "ip -4 -o address show eth0").lines())
        .satisfiesExactly(
            first -> assertThat(first).contains(cluster.virtualIp(0)),
            second -> assertThat(second).contains("dynamic"));
    cluster.nodes().forEach(this::assertPublishesOwnAddress);
  }

  @Test
  @Order(2)
  void servesApiAndServicesBehindTheFirewall() {
    // Given
    var pools = new Pools(cluster);
    mainstay = Mainstay.install(cluster, "addressPools.enabled=true");

    // When
    mainstay.applySamples();
    pools.apply(LAN, pools.range(200, 203));

    // Then
    mainstay.awaitSettled(3, 1, LONG);
    pools.awaitReady(LAN, 4);
    holder = mainstay.holder();
    startServices(pools);
    assertNetworkWorks(cluster.nodes());
    for (LabNode node : cluster.nodes()) {
      assertThat(new ServiceProbe(node.address(), CLOSED_PORT).connects()).isFalse();
    }
  }

  private void startServices(Pools pools) {
    var services = new Services(cluster);
    // The first pod decides which node gets the address.
    new WebPods(cluster).startOn(List.of(holder));
    localService = services.serve(WebService.named("local").local().tcp(80));
    pools.awaitHolder(LAN, localService, holder);
    new WebPods(cluster).startOn(cluster.others(holder));
    clusterService = services.serve(WebService.named("cluster").tcp(80));
    var _ = pools.awaitHolderWithBackup(LAN, localService);
  }

  @Test
  @Order(3)
  void kubeProxyWithOldNftStartsBesideMainstaysTables() {
    // When
    neighbours.restart("k8s-app=kube-proxy", holder);
    new Services(cluster).apply(WebService.named("local").local().tcp(80).tcp(81));

    // Then
    assertThat(new ServiceProbe(localService, 81).awaitAnswer()).isEqualTo(holder.name());
    String nft = "crictl exec $(crictl ps -q --name kube-proxy) nft ";
    assertThat(neighbours.run(holder, nft + "--version")).contains("v1.0.6");
    assertThat(neighbours.run(holder, nft + "list ruleset"))
        .contains("table ip kube-proxy", "table inet firewalld", "mainstay_0", "mainstay_pool");
  }

  @Test
  @Order(4)
  void flannelRestartsOnTheHolder() {
    // When
    Ending watch = watchDuring(() -> neighbours.restart("app=flannel", holder));

    // Then
    assertNetworkWorks(cluster.nodes());
    assertThat(watch).isEqualTo(Ending.NONE);
    assertHolderHasBothAddresses();
  }

  @Test
  @Order(5)
  void reloadOfTheFirewallMovesNoAddress() {
    // Given
    AddressWatch address = AddressWatch.start(cluster, mainstay.virtualIp());

    // When
    Ending watch =
        watchDuring(() -> cluster.nodes().forEach(n -> neighbours.run(n, "firewall-cmd --reload")));

    // Then
    ServiceStage.assertStayed(address.stop());
    assertNetworkWorks(cluster.nodes());
    assertThat(watch).isEqualTo(Ending.NONE);
    assertHolderHasBothAddresses();
  }

  @Test
  @Order(6)
  void holderLosesPower() {
    // When
    Ending watch = watchDuring(() -> cluster.faults().killNode(holder));

    // Then
    List<LabNode> alive = cluster.others(holder);
    assertThat(watch).as("the firewall lets the wake-up pass").isEqualTo(Ending.RESET);
    assertNetworkWorks(alive);
    assertThat(mainstay.kernelHolders(alive)).hasSize(1);
    assertThat(cluster.kernelHolders(localService, alive)).hasSize(1);
  }

  /** Unlike the first holder, this one has the virtual IP from keepalived. */
  @Test
  @Order(7)
  void flannelRestartsOnTheNewHolder() {
    // Given
    List<LabNode> alive = cluster.others(holder);
    LabNode next = cluster.node(mainstay.kernelHolders(alive).getFirst());

    // When
    neighbours.restart("app=flannel", next);

    // Then
    assertNetworkWorks(alive);
  }

  /** Asserts that a pod's watch delivers events after the fault, and returns how it had ended. */
  private Ending watchDuring(Runnable fault) {
    LabNode worker = cluster.node("worker-1");
    LabNode survivor = cluster.others(holder).getFirst();
    try (var clients =
        RealClients.on(cluster, worker, mainstay.virtualIp(), Mainstay.PORT, survivor)) {
      Watch watch = clients.quietWatch(clients.connect(Route.POD));
      clients.awaitSteady();
      fault.run();
      clients.faultBegan();
      assertThat(clients.awaitWorking(LONG)).as("the watch gets events").isTrue();
      return watch.ending();
    }
  }

  private void assertNetworkWorks(List<LabNode> alive) {
    alive.forEach(this::assertPublishesOwnAddress);
    for (LabNode from : alive) {
      alive.stream()
          .filter(to -> !to.equals(from))
          .forEach(to -> neighbours.awaitPodReaches(from, to));
      neighbours.awaitDnsAnswers(from);
    }
    for (String service : List.of(localService, clusterService)) {
      assertThat(cluster.node(new ServiceProbe(service, 80).awaitAnswer())).isIn(alive);
    }
  }

  private void assertPublishesOwnAddress(LabNode node) {
    assertThat(neighbours.publishedAddresses(node))
        .as("the addresses of %s by the kubelet and by Flannel", node.name())
        .containsOnly(node.address());
  }

  private void assertHolderHasBothAddresses() {
    for (String address : List.of(mainstay.virtualIp(), localService)) {
      assertThat(cluster.kernelHolders(address, cluster.nodes())).containsExactly(holder.name());
    }
  }
}
