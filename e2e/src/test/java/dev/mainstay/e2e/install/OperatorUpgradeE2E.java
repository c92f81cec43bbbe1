package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.DrainGuard;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades and rolls back the production setup of the {@link PreviousVersion}, with a pool. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorUpgradeE2E {
  static final String LOG_LEVEL =
      "{.items[*].spec.containers[0].env[?(@.name==\"MAINSTAY_LOG_LEVEL\")].value}";

  private static final String NAME = "upgrade";
  private static final String POOLS = "addressPools.enabled=true";
  private static final String REWRITE = "tcp dport set 9440";
  private static final int KEEP = 2;
  private static final String FOREVER = "valid_lft forever";

  /** More than twice the lifetime of an address. */
  private static final Duration WATCH = Duration.ofSeconds(30);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;
  private static PreviousVersion previous;
  private static ServiceSteps service;
  private static Backup oldBackup;

  @BeforeAll
  static void startWithPreviousVersion() throws IOException {
    previous = PreviousVersion.read();
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).images(List.of(Mainstay.IMAGE, previous.image())).start();
    mainstay = installPrevious();
    // Without keepDays, which that version reads as zero.
    cluster.apply(
        Files.readString(previous.chart().resolve("samples/production.yaml"))
            .replace("VIRTUAL_IP", mainstay.virtualIp())
            .replace("keep: 8\n    keepDays: 7", "keep: " + KEEP));
    mainstay.awaitSettled(3, 1, LONG);
    service = new ServiceSteps(cluster);
    service.startPods(cluster.node("cp-2"), cluster.node("cp-3"));
    new BackupGuide(mainstay).awaitIdle();
    oldBackup = RestoreSteps.takeBackupForLater(mainstay);
  }

  /** With the values of its {@code values-production.yaml}. */
  private static Mainstay installPrevious() {
    return previous.install(
        cluster,
        POOLS,
        "backup.enabled=true,maintenance.enabled=true,deletionGuard.enabled=true",
        "serviceGuard.enabled=true,serviceGuard.nodeAddresses=true");
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  private static void upgrade(String... values) {
    var _ =
        Mainstay.install(
            cluster, Stream.concat(Stream.of(POOLS), Stream.of(values)).toArray(String[]::new));
  }

  /** Runs first, because it needs nodes that have never seen this version. */
  @Test
  @Order(1)
  void upgradeReplacesTheTablesWithoutFailedRequests() {
    // Given
    assertThat(rules()).allMatch(rules -> rules.contains(REWRITE));

    // When
    rollOut(Mainstay.IMAGE, OperatorUpgradeE2E::upgrade);

    // Then
    assertThat(rules()).allSatisfy(r -> assertThat(r).contains(REWRITE));
    DefaultProtections.assertAll(mainstay);
    for (LabNode node : cluster.nodes()) {
      assertThat(OldNft.ruleset(node).orThrow("Debian 12's nft on " + node.name()))
          .contains("table ip mainstay_0 ");
    }
  }

  @Test
  @Order(2)
  void upgradedPoolStillFiltersPortsAndCanGrow() {
    LabNode holder = service.awaitServed();
    service.assertOnlyTheServiceAnswers(holder);
    assertThat(OldNft.ruleset(holder).orThrow("Debian 12's nft"))
        .contains("table ip mainstay_pool_");

    // When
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
    var _ = new Helm(cluster, Mainstay.NAMESPACE).upgrade(false, POOLS, "operator.logLevel=DEBUG");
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
    awaitImage(mainstay, Mainstay.IMAGE);
    mainstay.awaitSettled(3, 1, LONG);

    // When, then
    RestoreSteps.assertOlderBackupIsRestored(mainstay, oldBackup);
    awaitImage(mainstay, previous.image());
    var _ = service.awaitServed();
    assertThat(addresses()).hasSize(1);
  }

  @Test
  @Order(5)
  void roleWithoutTheDigestsHoldsTheUpgradeBackUntilItHasThem(@TempDir Path folder)
      throws IOException {
    // Given
    String pods = dataPlanePods();
    Path chart =
        Chart.edited(
            folder, "templates/rbac-namespaces.yaml", "[mainstay-status-digests]", "[another]");

    // When
    var _ = Mainstay.installFrom(chart, cluster, POOLS);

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
          awaitImage(mainstay, Mainstay.IMAGE);
        });
  }

  private static String dataPlanePods() {
    return Pods.all(cluster, "{.items[*].metadata.uid}", "-l", "mainstay.dev/endpoint")
        + Pods.all(cluster, "{.items[*].metadata.uid}", "-l", "mainstay.dev/pool");
  }

  @Test
  @Order(6)
  void rollbackWithoutPreparationFailsNoRequestAndDeletesNoBackup() {
    // Given more backups on a node than keep allows
    upgrade();
    awaitImage(mainstay, Mainstay.IMAGE);
    mainstay.changeTopology("{actions: {mode: Repair}}");
    var guard = new DrainGuard(mainstay);
    guard.awaitIdle();
    var _ = service.awaitServed();
    for (int taken = 0; taken < 2 * (KEEP + 1) && !eachHasAHistory(); taken++) {
      var _ = new BackupGuide(mainstay).takeNow();
    }
    Map<String, Integer> before = backupsByNode();

    // When
    rollOut(previous.image(), () -> mainstay = installPrevious());

    // Then the previous operator reads the EtcdTopology, and goes on guarding
    mainstay.changeTopology("{actions: {mode: Observe}}");
    long generation = mainstay.topology().getMetadata().getGeneration();
    mainstay.awaitEtcd(
        "the edit is observed", LONG, s -> s.path("observedGeneration").asLong() == generation);
    guard.awaitIdle();

    // Then its next backups delete no history
    for (int i = 0; i < 2; i++) {
      var _ = new BackupGuide(mainstay).takeNow();
    }
    Map<String, Integer> after = backupsByNode();
    System.out.println("backups before the rollback: " + before + ", and after it: " + after);
    assertThat(before.values()).anyMatch(count -> count > KEEP);
    assertThat(before)
        .allSatisfy((node, count) -> assertThat(after.get(node)).isGreaterThanOrEqualTo(count));

    // Then the lifetime of the address is renewed
    for (Instant end = Instant.now().plus(WATCH); Instant.now().isBefore(end); ) {
      assertThat(addresses()).singleElement().asString().doesNotContain(FOREVER);
      Waiting.sleep(Duration.ofSeconds(1));
    }
    String entry = mainstay.virtualIp() + " . 6443 }";
    assertThat(rules()).allSatisfy(rules -> assertThat(rules).contains(entry));
  }

  private static boolean eachHasAHistory() {
    return backupsByNode().values().stream().filter(count -> count > KEEP).count() >= 2;
  }

  private static Map<String, Integer> backupsByNode() {
    String files = "find /var/lib/mainstay/etcd -maxdepth 1 -name '*.db' | wc -l";
    return cluster.nodes().stream()
        .collect(
            Collectors.toMap(
                LabNode::name,
                node ->
                    Integer.valueOf(cluster.exec(node, "sh", "-c", files).orThrow(files).strip())));
  }

  /** Asserts that no request fails while all pods change to this image. */
  private static void rollOut(String image, Runnable install) {
    List<String> before = poolInstances();
    service.assertServedDuring(() -> rollOutUnderApiLoad(mainstay, image, install));
    assertThat(poolInstances()).isNotEmpty().isEqualTo(before);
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

  static void rollOutUnderApiLoad(Mainstay mainstay, String image, Runnable install) {
    try (Scene scene = Scene.underLoad(mainstay)) {
      install.run();
      awaitImage(mainstay, image);
      OutageReport seen = scene.whole("roll-out of " + image);
      assertThat(scene.lostForNoReason(seen)).as(seen.summary()).isEmpty();
    }
  }

  private static void awaitImage(Mainstay mainstay, String image) {
    var _ =
        Waiting.untilSeen(
            "all pods of the endpoint and the pool run " + image,
            LONG.plus(LONG),
            Duration.ofSeconds(2),
            () ->
                images(mainstay, "mainstay.dev/endpoint=main")
                    + images(mainstay, "mainstay.dev/pool"),
            images -> images.replace(image, "").isBlank() && mainstay.rolledOut());
  }

  private static String images(Mainstay mainstay, String label) {
    return Pods.all(mainstay.cluster(), "{.items[*].spec.containers[0].image}", "-l", label);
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
