package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Helm;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.PreviousVersion;
import dev.mainstay.e2e.backup.RestoreSteps;
import dev.mainstay.e2e.chart.Chart;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OldNft;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.ServiceSteps;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebService;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades and downgrades a cluster that began with the {@link PreviousVersion}. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorUpgradeE2E {
  static final String LOG_LEVEL =
      "{.items[*].spec.containers[0].env[?(@.name==\"MAINSTAY_LOG_LEVEL\")].value}";

  private static final String NAME = "upgrade";
  private static final String NAT = "dnat to :9440";
  private static final String REWRITE = "tcp dport set 9440";
  private static final int SEGMENTATION_FAULT = 139;
  private static final String FOREVER = "valid_lft forever";

  /** More than twice the lifetime of an address. */
  private static final Duration WATCH = Duration.ofSeconds(30);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;
  private static PreviousVersion previous;
  private static ServiceSteps service;
  private static Backup oldBackup;

  @BeforeAll
  static void startWithPreviousVersion() {
    previous = PreviousVersion.read();
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).images(List.of(Mainstay.IMAGE, previous.image())).start();
    mainstay = previous.install(cluster);
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LONG);
    if (!previous.isFirst()) {
      service = new ServiceSteps(cluster);
      service.startPods(cluster.node("cp-2"), cluster.node("cp-3"));
      new BackupGuide(mainstay).turnOn(previous.chart());
      oldBackup = RestoreSteps.takeBackupForLater(mainstay);
    }
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  private static void upgrade(String... values) {
    var _ = Mainstay.install(cluster, previous.values(values));
  }

  /** Runs first, because it needs nodes that have never seen this version. */
  @Test
  @Order(1)
  void upgradeReplacesTheTablesWithoutFailedRequests() {
    // Given
    assertThat(rules()).allMatch(rules -> rules.contains(previous.isFirst() ? NAT : REWRITE));
    if (previous.poolCrashesOldNft()) {
      assertThat(OldNft.ruleset(service.awaitServed()).exitCode()).isEqualTo(SEGMENTATION_FAULT);
    }

    // When
    rollOut(Mainstay.IMAGE, OperatorUpgradeE2E::upgrade);

    // Then
    assertThat(rules()).allSatisfy(r -> assertThat(r).contains(REWRITE).doesNotContain(NAT));
    for (LabNode node : cluster.nodes()) {
      assertThat(OldNft.ruleset(node).orThrow("Debian 12's nft on " + node.name()))
          .contains("table ip mainstay_0 ");
    }
  }

  @Test
  @Order(2)
  void upgradedPoolStillFiltersPortsAndCanGrow() {
    assumeFalse(previous.isFirst(), previous.commit() + " has no pools");
    LabNode holder = service.awaitServed();
    service.assertOnlyTheServiceAnswers(holder);
    assertThat(OldNft.ruleset(holder).orThrow("Debian 12's nft"))
        .contains("table ip mainstay_pool_");

    // When the pool becomes larger than version 0.2.0 allowed
    var pools = new Pools(cluster);
    var services = new Services(cluster);
    List<String> before = poolInstances();
    service.assertServedDuring(
        () -> {
          pools.apply("lan", pools.range(128, 250));
          String distant =
              services.serve(WebService.named("distant").tcp(80).at(pools.address(250)));
          var _ = new ServiceProbe(distant, 80).awaitAnswer();
        });

    // Then
    assertThat(service.awaitServed()).isEqualTo(holder);
    assertThat(poolInstances()).hasSize(before.size() + 1).containsAll(before);

    services.delete("distant");
    pools.apply("lan", pools.range(200, 231));
    pools.awaitReady("lan", 3);
  }

  /** An upgrade may be needed just then. */
  @Test
  @Order(3)
  void operatorCanBeUpgradedWhileNodeIsDown() {
    // Given
    upgrade();
    LabNode dead = cluster.others(mainstay.holder()).getFirst();
    List<LabNode> alive = cluster.others(dead);
    cluster.faults().killNode(dead);
    awaitUnreachable(dead);

    // When, then: by default, only without waiting for the replica of the dead node
    var _ =
        new Helm(cluster, Mainstay.NAMESPACE)
            .upgrade(false, previous.values("operator.logLevel=DEBUG"));
    alive.forEach(node -> awaitLogLevel(node, "DEBUG"));

    // When, then: Helm and kubectl can wait, because the dead node's taint is not tolerated
    upgrade("operator.logLevel=WARN", "operator.tolerateAllTaints=false");
    assertThat(alive).allSatisfy(node -> assertThat(logLevel(node)).isEqualTo("WARN"));

    // When, then
    cluster.faults().startNode(dead);
    awaitLogLevel(dead, "WARN");
  }

  /** The backup has Mainstay's own objects too, so the previous version comes back with it. */
  @Test
  @Order(4)
  void backupOfPreviousVersionIsRestored() {
    // Given
    assumeFalse(previous.isFirst(), previous.commit() + " has no backups");
    awaitImage(Mainstay.IMAGE);
    mainstay.awaitSettled(3, 1, LONG);

    // When, then
    RestoreSteps.assertOlderBackupIsRestored(mainstay, oldBackup);
    awaitImage(previous.image());
    var _ = service.awaitServed();
    assertThat(addresses()).hasSize(1);
  }

  @Test
  @Order(5)
  void roleWithoutTheDigestsHoldsTheUpgradeBackUntilItHasThem(@TempDir Path folder)
      throws IOException {
    // Given
    assumeFalse(previous.isFirst(), previous.commit() + " has no pools");
    String pods = dataPlanePods();
    Path chart =
        Chart.edited(
            folder, "templates/rbac-namespaces.yaml", "[mainstay-status-digests]", "[another]");

    // When
    var _ = Mainstay.installFrom(chart, cluster, previous.values());

    // Then
    for (String resource : List.of("controlplaneendpoints/main", "addresspools/lan")) {
      JsonNode stalled =
          Waiting.untilSeen(
              resource + " is stalled",
              LONG,
              Duration.ofSeconds(1),
              () ->
                  Conditions.find(
                      cluster
                          .read("/apis/mainstay.dev/v1alpha1/" + resource)
                          .json(resource)
                          .path("status"),
                      "Stalled"),
              condition -> condition.path("reason").asText().equals("SecretWriteForbidden"));
      System.out.println(stalled);
      assertThat(stalled.path("message").asText())
          .contains("mainstay-status-digests", "get and patch");
    }
    service.assertServedDuring(
        () -> {
          Waiting.sleep(WATCH);
          assertThat(dataPlanePods()).isNotBlank().isEqualTo(pods);

          // When only the Role changes, then
          upgrade();
          awaitImage(Mainstay.IMAGE);
        });
  }

  private static String dataPlanePods() {
    return Pods.all(cluster, "{.items[*].metadata.uid}", "-l", "mainstay.dev/endpoint")
        + Pods.all(cluster, "{.items[*].metadata.uid}", "-l", "mainstay.dev/pool");
  }

  @Test
  @Order(6)
  void goingBackAsTheManualSaysFailsNoRequest() {
    // Given
    upgrade();
    awaitImage(Mainstay.IMAGE);
    var guide = new Guide("upgrade.md", cluster);
    if (previous.isFirst()) {
      upgrade(DrainGuard.RIGHTS, Mainstay.SERVICE_GUARD);
    } else {
      var _ = guide.run(guide.block("Add the production setup"), guide.nodeWithChart());
      Guide.awaitProduction(cluster);
      mainstay.replicas().awaitRolledOut();
    }
    mainstay.changeTopology(
        "{actions: {mode: Repair, moveSlowLeader: true}, disruption: {guard: true}}");
    var guard = new DrainGuard(mainstay);
    guard.awaitIdle();
    mainstay.awaitEtcd("the status has repairs", LONG, status -> status.has("repairs"));
    if (!previous.isFirst()) {
      var _ = service.awaitServed();
    }
    var _ =
        Waiting.untilSeen(
            "the address has a lifetime",
            LONG,
            Duration.ofSeconds(1),
            OperatorUpgradeE2E::addresses,
            lines -> lines.size() == 1 && !lines.getFirst().contains(FOREVER));

    assertThat(withWarnings()).contains("ControlPlaneEndpoint", "EtcdTopology");

    // When
    rollOut(previous.image(), OperatorUpgradeE2E::goBack);

    // Then the previous operator reads the EtcdTopology, and the guards are gone
    mainstay.changeTopology("{actions: {mode: Observe}}");
    long generation = mainstay.topology().getMetadata().getGeneration();
    mainstay.awaitEtcd(
        "the edit is observed", LONG, s -> s.path("observedGeneration").asLong() == generation);
    guard.awaitObjects("nothing is left of the drain guard", List::isEmpty);
    assertThat(cluster.kubectl("get", "validatingadmissionpolicies").orThrow("get the policies"))
        .doesNotContain("mainstay-service-guard");

    // Then no stale list of warnings is left, which the next upgrade would trust
    List<String> kinds =
        previous.writesWarnings()
            ? List.of("ControlPlaneEndpoint", "EtcdTopology", "AddressPool")
            : List.of();
    var _ =
        Waiting.untilSeen(
            "the kinds with a list of warnings are " + kinds,
            LONG,
            Duration.ofSeconds(2),
            OperatorUpgradeE2E::withWarnings,
            kinds::equals);

    // Then the address has a lifetime only if that is renewed
    for (Instant end = Instant.now().plus(WATCH); Instant.now().isBefore(end); ) {
      assertThat(addresses())
          .singleElement()
          .matches(a -> a.contains(FOREVER) == previous.isFirst());
      Waiting.sleep(Duration.ofSeconds(1));
    }
    // The first agent keeps the newer rules and renews its entry. Later entries do not expire.
    String entry = mainstay.virtualIp() + " . 6443 " + (previous.isFirst() ? "timeout" : "}");
    assertThat(rules()).allSatisfy(rules -> assertThat(rules).contains(entry));
  }

  /** The kinds whose status has the list, even an empty one. */
  private static List<String> withWarnings() {
    String kinds = "controlplaneendpoints,etcdtopologies";
    return cluster
        .kubectl("get", previous.isFirst() ? kinds : kinds + ",addresspools", "--output=json")
        .json("get Mainstay's resources")
        .path("items")
        .valueStream()
        .filter(item -> item.path("status").has("warnings"))
        .map(item -> item.path("kind").asText())
        .toList();
  }

  private static void goBack() {
    var guide = new Guide("upgrade.md", cluster);
    var _ = guide.run(guide.block("Before you roll back"), cluster.liveControlPlaneNode());
    var _ = previous.install(cluster);
  }

  /** Asserts that no request fails while all pods change to this image. */
  private static void rollOut(String image, Runnable install) {
    if (previous.isFirst()) {
      rollOutUnderApiLoad(image, install);
    } else {
      List<String> before = poolInstances();
      service.assertServedDuring(() -> rollOutUnderApiLoad(image, install));
      assertThat(poolInstances()).isNotEmpty().isEqualTo(before);
    }
  }

  /** Address and router id of each instance of the pool. */
  private static List<String> poolInstances() {
    return cluster
        .kubectl(
            "get",
            "configmap/mainstay-pool-lan",
            "--namespace=" + Mainstay.NAMESPACE,
            "--output=jsonpath={.data.pool\\.conf}")
        .orThrow("get the pool's ConfigMap")
        .lines()
        .filter(line -> line.startsWith("instance "))
        .toList();
  }

  private static void rollOutUnderApiLoad(String image, Runnable install) {
    try (Scene scene = Scene.underLoad(mainstay)) {
      install.run();
      awaitImage(image);
      OutageReport seen = scene.whole("roll-out of " + image);
      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
    }
  }

  private static void awaitImage(String image) {
    var _ =
        Waiting.untilSeen(
            "all pods of the endpoint and the pool run " + image,
            LONG.plus(LONG),
            Duration.ofSeconds(2),
            () -> images("mainstay.dev/endpoint=main") + images("mainstay.dev/pool"),
            images -> images.replace(image, "").isBlank() && mainstay.rolledOut());
  }

  private static String images(String label) {
    return Pods.all(cluster, "{.items[*].spec.containers[0].image}", "-l", label);
  }

  /** Mainstay's nftables rules on each node. */
  private static List<String> rules() {
    return onEachNode("nft", "list", "table", "ip", "mainstay_0");
  }

  /** One line of {@code ip addr} for each place where a kernel has the virtual IP. */
  private static List<String> addresses() {
    return onEachNode("ip", "-4", "-o", "addr", "show", "to", mainstay.virtualIp()).stream()
        .flatMap(String::lines)
        .toList();
  }

  private static List<String> onEachNode(String... command) {
    return cluster.nodes().stream()
        .map(node -> cluster.exec(node, command).orThrow(command[0] + " on " + node.name()))
        .toList();
  }

  private static void awaitLogLevel(LabNode node, String level) {
    var _ =
        Waiting.untilSeen(
            "the operator on " + node.name() + " has the log level " + level,
            LONG,
            Duration.ofSeconds(1),
            () -> logLevel(node),
            level::equals);
  }

  private static String logLevel(LabNode node) {
    return new Pods(cluster, "operator", node).get(LOG_LEVEL);
  }

  private static void awaitUnreachable(LabNode node) {
    Waiting.until(
        node.name() + " is tainted as unreachable",
        LONG,
        Duration.ofSeconds(2),
        () ->
            cluster
                .kubectl("get", "node", node.name(), "-o", "jsonpath={.spec.taints[*].key}")
                .orThrow("get node")
                .contains("node.kubernetes.io/unreachable"));
  }
}
