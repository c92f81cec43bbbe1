package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.services.ServiceStage.LAN;
import static dev.mainstay.e2e.services.ServiceStage.SMALL;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Faults and bad input around Services. No test may cost another Service a request, and none may
 * move the API's address while the API servers work.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceFaultsE2E implements ServiceWishTests, ServiceHolderTests, BadPoolTests {
  private static final Duration QUIET = Duration.ofSeconds(3);
  private static final String API_SERVER = "^kube-apiserver";

  private static ServiceStage stage;
  private static AddressWatch apiAddress;

  private final KubeadmCluster cluster = stage.cluster();
  private final Pools pools = stage.pools();
  private final Services services = stage.services();
  private final int failedBefore = stage.steady().report().failed();

  @BeforeAll
  static void startCluster() {
    stage = ServiceStage.start();
    apiAddress = AddressWatch.start(stage.cluster(), stage.mainstay().virtualIp());
  }

  @AfterAll
  static void removeCluster() {
    ServiceStage.remove(stage);
  }

  @BeforeEach
  void reset() {
    stage.reset();
  }

  @AfterEach
  void otherServiceWentOn() {
    OutageReport seen = stage.steady().report();
    assertThat(seen.failed()).as("Service steady: " + seen.summary()).isEqualTo(failedBefore);
  }

  @Override
  public ServiceStage stage() {
    return stage;
  }

  @Test
  void workersKubeletGetsOnlyTheDigestsOfTheToken() {
    // Given
    String get =
        "kubectl --kubeconfig /etc/kubernetes/kubelet.conf -n %s -o json get secret "
            .formatted(Mainstay.NAMESPACE);

    // When
    var token = cluster.exec(stage.worker(), "sh", "-c", get + "mainstay-status-token");
    var digests = cluster.exec(stage.worker(), "sh", "-c", get + "mainstay-status-digests");

    // Then
    assertThat(token.stderr()).contains("Forbidden");
    assertThat(digests.json("get the digests").path("data").fieldNames())
        .toIterable()
        .containsExactly("accepted");
  }

  @Test
  void restartOfKubeProxyMovesNothing() {
    // Given
    String address = stage.serveOnWorker("restart").address();
    AddressWatch watch = AddressWatch.start(cluster, address);
    try (OutageProbe probe = ServiceStage.probe(address)) {
      // When
      cluster
          .kubectl("delete", "pods", "-n", "kube-system", "-l", "k8s-app=kube-proxy")
          .orThrow("delete the pods of kube-proxy");

      // Then
      int healthPort = services.get("restart").at("/spec/healthCheckNodePort").asInt();
      for (LabNode node : cluster.nodes()) {
        Waiting.until(
            "kube-proxy answers on " + node.name(),
            LONG,
            Duration.ofMillis(500),
            new ServiceProbe(node.address(), healthPort)::connects);
      }
      probe.awaitQuiet(QUIET, LONG);
      assertThat(probe.stop().failures()).isEmpty();
    }
    ServiceStage.assertStayed(watch.stop());
  }

  @Test
  void addressesSurviveANewLeaderAndTheLossOfTheConfigMap() {
    // Given: a gap, which an operator that has forgotten the addresses would close
    var _ = services.serve(WebService.named("gap").tcp(80));
    String address = services.serve(WebService.named("old").tcp(80));
    services.delete("gap");
    stage.assertAnswers(address, 80);
    AddressWatch watch = AddressWatch.start(cluster, address);

    // When
    new Pods(cluster, "operator", stage.mainstay().replicas().leader()).delete();
    String afterLeader = services.serve(WebService.named("after-leader").tcp(80));
    cluster
        .kubectl("delete", "configmap", "mainstay-pool-" + LAN, "-n", Mainstay.NAMESPACE)
        .orThrow("delete the ConfigMap");
    String afterLoss = services.serve(WebService.named("after-loss").tcp(80));

    // Then
    stage.assertAnswers(afterLoss, 80);
    stage.mainstay().replicas().awaitRolledOut();
    assertThat(List.of("old", "after-leader", "after-loss"))
        .map(services::address)
        .containsExactly(address, afterLeader, afterLoss)
        .doesNotHaveDuplicates();
    ServiceStage.assertStayed(watch.stop());
  }

  @Test
  void killedKeepalivedLeavesNoSecondHolder() {
    // Given
    ServiceProbe web = stage.serveOnWorker("killed");

    // When
    cluster.faults().killProcess(stage.worker(), "^keepalived", "KILL");

    // Then
    pools.awaitHolder(LAN, web.address(), stage.spare());
    assertThat(cluster.kernelHolders(web.address(), cluster.nodes())).containsExactly("cp-3");
    assertThat(web.awaitAnswer()).isEqualTo("cp-3");
    assertThat(pools.awaitHolderWithBackup(LAN, web.address())).isEqualTo(stage.spare());
  }

  @Test
  void nodesJoinAndLeaveByLabelWithoutTwoHolders() {
    // Given
    label(stage.spare(), "lab/pool=yes");
    pools.apply(SMALL, pools.address(136), "nodeSelector: {matchLabels: {lab/pool: \"yes\"}}");
    String address = services.serve(WebService.named("labels").tcp(80).from(SMALL));
    pools.awaitHolder(SMALL, address, stage.spare());
    AddressWatch joining = AddressWatch.start(cluster, address);

    // When
    label(stage.worker(), "lab/pool=yes");

    // Then
    pools.awaitReady(SMALL, 2);
    var _ = pools.awaitHolderWithBackup(SMALL, address);
    ServiceStage.assertStayed(joining.stop());

    // When
    AddressWatch leaving = AddressWatch.start(cluster, address);
    label(stage.spare(), "lab/pool-");

    // Then
    pools.awaitReady(SMALL, 1);
    pools.awaitHolder(SMALL, address, stage.worker());
    assertHandedOver(leaving.stop(), stage.worker());
    stage.assertAnswers(address, 80);
  }

  @Test
  void localAddressFollowsItsPod() {
    // Given
    ServiceProbe web = stage.serveOnWorker("follow");
    var pods = new WebPods(cluster, "default", "follow");
    AddressWatch watch = AddressWatch.start(cluster, web.address());

    // When
    pods.stopOn(stage.worker());

    // Then
    pools.awaitHolder(LAN, web.address(), stage.spare());
    assertThat(web.awaitAnswer()).isEqualTo("cp-3");
    assertHandedOver(watch.stop(), stage.spare());

    // When
    pods.stopOn(stage.spare());

    // Then
    var _ = services.awaitReason("follow", Services.HELD, "NoReadyPod");
    assertThat(cluster.kernelHolders(web.address(), cluster.nodes())).isEmpty();
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void apiAddressNeverMoved() {
    ServiceStage.assertStayed(apiAddress.stop());
  }

  /** This is the last test, because the worker stays off and the API servers stay frozen. */
  @Test
  @Order(Order.DEFAULT + 2)
  void failoverNeedsNoApiServer() {
    // Given
    ServiceProbe web = stage.serveOnWorker("no-api");
    List<String> many = serveMany();
    List<LabNode> servers = cluster.controlPlaneNodes();
    try (OutageProbe probe = web.outages().calmLimit(Duration.ofSeconds(5)).start()) {
      servers.forEach(node -> cluster.faults().killProcess(node, API_SERVER, "STOP"));

      // When
      cluster.faults().killNode(stage.worker());

      // Then
      assertThat(probe.awaitQuiet(QUIET, Duration.ofSeconds(30))).as("served again").isTrue();
      System.out.println("the holder lost its power, without an API: " + probe.stop().summary());
      assertThat(web.awaitAnswer()).isEqualTo("cp-3");
      assertThat(cluster.kernelHolders(web.address(), servers)).containsExactly("cp-3");
      assertThatThrownBy(cluster::liveControlPlaneNode).hasMessageContaining("no API server");
    }
    assertDeadPeerSilencesNobody(many, servers);
    assertNodeWithoutRulesKeepsOnly(web.address());
  }

  /** No other living node has a pod for this address. */
  private void assertNodeWithoutRulesKeepsOnly(String address) {
    cluster.faults().killProcess(stage.spare(), KUBE_PROXY, "STOP");
    cluster.exec(stage.spare(), "nft", "flush", "ruleset").orThrow("nft");
    var _ =
        Waiting.untilSeen(
            "cp-3 has only " + address,
            LONG,
            Duration.ofSeconds(1),
            () ->
                cluster
                    .exec(stage.spare(), "ip", "-4", "-o", "address", "show", "label", "eth0:mp*")
                    .orThrow("ip"),
            shown -> shown.lines().count() == 1 && shown.contains(address + "/"));
  }

  /** So many that their advertisements to a dead node would fill an ordinary send buffer. */
  private List<String> serveMany() {
    pools.apply("many", pools.range(140, 199), "autoAssign: false");
    services.apply(
        IntStream.range(0, 60)
            .mapToObj(i -> WebService.named("many-" + i).tcp(80).from("many"))
            .toArray(WebService[]::new));
    List<String> many = IntStream.rangeClosed(140, 199).mapToObj(pools::address).toList();
    var _ = pools.awaitHolderWithBackup("many", many.getLast());
    return many;
  }

  /**
   * Without an entry for the dead node, the kernel keeps the packets for it while it asks by ARP.
   */
  private void assertDeadPeerSilencesNobody(List<String> addresses, List<LabNode> alive) {
    alive.forEach(node -> cluster.exec(node, "ip", "neighbour", "flush", "all").orThrow("flush"));
    for (LabNode node : alive) {
      String before = cluster.exec(node, "ip", "-4", "-o", "address").orThrow("ip");
      String events = cluster.exec(node, "timeout", "4", "ip", "-o", "monitor", "address").stdout();
      // The renewal of a lifetime is an event too.
      for (String address : addresses) {
        assertThat(events.lines().filter(line -> line.contains(address + "/")))
            .as("addresses that came or went on " + node.name())
            .allMatch(line -> before.contains(address + "/") && !line.startsWith("Deleted"));
      }
    }
    List<String> held =
        alive.stream()
            .flatMap(node -> cluster.exec(node, "ip", "-4", "-o", "address").stdout().lines())
            .flatMap(line -> addresses.stream().filter(address -> line.contains(address + "/")))
            .toList();
    assertThat(held).containsExactlyInAnyOrderElementsOf(addresses);
  }

  private void label(LabNode node, String label) {
    cluster.kubectl("label", "node", node.name(), label).orThrow("label " + node.name());
  }

  /** Two nodes may have an address for as long as {@link Scene#whole} allows it. */
  private void assertHandedOver(AddressTimeline seen, LabNode to) {
    assertThat(seen.holders()).as(seen.summary()).containsExactly(to.name());
    assertThat(seen.longestSharedMillis(Instant.EPOCH))
        .as("two holders; " + seen.summary())
        .isLessThanOrEqualTo(Scene.ADVERTISEMENT_INTERVAL.multipliedBy(3).toMillis());
  }
}
