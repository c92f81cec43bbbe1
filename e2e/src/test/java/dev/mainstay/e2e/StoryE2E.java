package dev.mainstay.e2e;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.apiservers.LoadBalancerE2E;
import dev.mainstay.e2e.backup.RestoreSteps;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.failover.SwitchoverE2E;
import dev.mainstay.e2e.install.DefaultProtections;
import dev.mainstay.e2e.lab.ConnectionProbe;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.services.ServiceSteps;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The main story in one cluster, from the adoption of its address to a restore. Each test builds on
 * the ones before it.
 */
@RequiresDocker
@ExtendWith(StopAfterFailure.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StoryE2E {
  private static final String NAME = "story";
  private static final Duration QUIET = Duration.ofSeconds(3);
  private static final Duration CALM_LIMIT = Duration.ofSeconds(5);

  private KubeadmCluster cluster;
  private Mainstay mainstay;
  private ServiceSteps service;
  private long installing;

  /** Gets the virtual IP and the Service's address, and then dies. */
  private LabNode victim;

  /** Has the Service's second pod. */
  private LabNode backup;

  @BeforeAll
  void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).start();
    installing = System.nanoTime();
    mainstay = Mainstay.install(cluster);
  }

  @AfterAll
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(0)
  void adoptsAddressWithoutFailedConnection() {
    // Given
    LabNode first = cluster.nodes().getFirst();
    String address = mainstay.virtualIp();
    cluster
        .exec(first, "ip", "address", "add", address + "/32", "dev", "eth0")
        .orThrow("ip address add");

    try (var probe = new ConnectionProbe(address, Mainstay.PORT, Duration.ofMillis(20))) {
      // When
      cluster.apply(Checkout.sample("mainstay.yaml").replace("VIRTUAL_IP", address));
      mainstay.awaitSettled(3, 1, LONG);

      // Then
      assertThat(probe.connections()).isPositive();
      assertThat(probe.failed()).isZero();
    }
    assertThat(mainstay.holder()).isEqualTo(first);
    assertThat(mainstay.kernelHolders(cluster.nodes())).containsExactly(first.name());
  }

  @Test
  @Order(1)
  void shortestInstallationIsProtected() {
    DefaultProtections.await(mainstay);
    System.out.println(
        "protected "
            + Duration.ofNanos(System.nanoTime() - installing)
            + " after helm install began");
    DefaultProtections.assertAll(mainstay);
    new BackupGuide(mainstay).awaitIdle(); // the next tests need the CPU
  }

  @Test
  @Order(2)
  void movesAddressToRequestedNode() {
    SwitchoverE2E.assertNoConnectionFails(
        mainstay, "switchover", scene -> moveByRequest(scene.others().getFirst()));
  }

  private Failover moveByRequest(LabNode target) {
    long known = Failovers.total(mainstay.endpoint());
    mainstay.requestSwitchover(target);
    Failover told = mainstay.awaitFailover(known, LONG);
    mainstay.withdrawSwitchover();
    assertThat(told.to()).isEqualTo(target.name());
    assertThat(told.cause()).isEqualTo("Requested");
    return told;
  }

  @Test
  @Order(3)
  void killedHaproxyLosesOnlyOpenRequests() {
    LoadBalancerE2E.assertKilledHaproxyLosesOnlyOpenRequests(mainstay, "9441");
  }

  /** Comes after the tests under load, which need the CPU that a pool and new replicas use. */
  @Test
  @Order(4)
  void upgradeTurnsPoolsOnAndKeepsTheProtections() {
    // When
    mainstay.set("addressPools.enabled=true");
    service = new ServiceSteps(cluster);

    // Then
    DefaultProtections.await(mainstay);
  }

  @Test
  @Order(5)
  void serviceAnswersOnlyOnItsPort() {
    // Given: the leader will keep its power, so that no status waits for an election
    List<LabNode> followers = cluster.others(mainstay.replicas().leader());
    int index = followers.getFirst().equals(mainstay.holder()) ? 0 : 1;
    victim = followers.get(index);
    backup = followers.get(1 - index);

    if (!victim.equals(mainstay.holder())) {
      var _ = moveByRequest(victim);
    }

    // When
    service.startPods(victim, backup);

    // Then
    service.assertOnlyTheServiceAnswers(victim);
  }

  @Test
  @Order(6)
  void apiWatchAndServiceSurviveTheLossOfTheirNode() {
    // Given
    mainstay.awaitSettled(3, 1, LONG);
    String address = mainstay.virtualIp();
    long known = Failovers.total(mainstay.endpoint());
    try (var clients = RealClients.on(cluster, backup, address, Mainstay.PORT, backup);
        OutageProbe api = OutageProbe.to(address, Mainstay.PORT).calmLimit(CALM_LIMIT).start();
        OutageProbe web = service.client().outages().calmLimit(CALM_LIMIT).start()) {
      Watch watch = clients.quietWatch(clients.connect(Route.HOST));
      clients.awaitSteady();

      // When
      cluster.faults().killNode(victim, clients::faultBegan);

      // Then
      assertThat(api.awaitQuiet(QUIET, LONG)).as("the API is served again").isTrue();
      System.out.println("node kill, API: " + api.stop().summary());
      assertThat(web.awaitQuiet(QUIET, LONG)).as("the Service is served again").isTrue();
      System.out.println("node kill, Service: " + web.stop().summary());
      assertThat(clients.awaitWorking(LONG)).as("the watch gets events again").isTrue();
      assertThat(watch.ending()).isEqualTo(Ending.RESET);
    }
    Failover told = mainstay.awaitFailover(known, LONG);
    assertThat(told.from()).isEqualTo(victim.name());
    assertThat(told.cause()).isEqualTo("NodeSilent");
    assertThat(mainstay.kernelHolders(cluster.others(victim))).containsExactly(told.to());
    service.assertMoved(victim, backup);
  }

  /** Checks both numbers, because an old tolerance stays for one probe round after a recovery. */
  @Test
  @Order(7)
  void toleranceIsZeroWhileOneMemberIsDown() {
    mainstay.awaitEtcd(
        "two of three take part, and none of them may fail",
        LONG,
        status ->
            status.at("/quorum/participating").asInt() == 2
                && status.at("/quorum/faultToleranceNow").asText().equals("0"));
  }

  @Test
  @Order(8)
  void nodeReturnsAndServiceStaysWhereItIs() {
    // When
    cluster.faults().startNode(victim);
    cluster.awaitReady(victim);

    // Then
    mainstay.awaitSettled(3, 1, LONG);
    service.assertRestsOn(backup);
  }

  @Test
  @Order(9)
  void deletedPoolLeavesNothingBehind() {
    // When
    service.delete();

    // Then
    service.assertNothingIsLeft();
  }

  @Test
  @Order(10)
  void deletedNamespaceComesBackFromAnExport() {
    // Given
    cluster.kubectl("create", "namespace", "shop").orThrow("create the namespace");
    cluster
        .kubectl("create", "configmap", "prices", "-n", "shop", "--from-literal=tea=3")
        .orThrow("create the ConfigMap");
    var taken = new BackupGuide(mainstay).takeNow();
    cluster.kubectl("delete", "namespace", "shop").orThrow("delete the namespace");

    // When
    var page = new Guide(cluster);
    String commands =
        "NAME=%s\n%s%s"
            .formatted(
                taken.name(), page.block("Export a namespace"), page.block("Create the objects"));
    cluster.exec(cluster.node(taken.node()), LONG, "bash", "-euc", commands).orThrow(commands);

    // Then
    String tea = "jsonpath={.data.tea}";
    assertThat(cluster.kubectl("get", "configmap", "prices", "-n", "shop", "-o", tea).stdout())
        .isEqualTo("3");
  }

  @Test
  @Order(11)
  void provenBackupBringsTheClusterBack() {
    RestoreSteps.assertBackupBringsTheClusterBack(mainstay);
  }
}
