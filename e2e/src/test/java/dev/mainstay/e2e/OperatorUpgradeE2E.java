package dev.mainstay.e2e;

import static dev.mainstay.e2e.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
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

/**
 * Upgrades and downgrades a cluster that began with the previous version. {@code
 * e2e/lab/previous.sh} makes the chart and the image of that version.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorUpgradeE2E {
  static final String LOG_LEVEL =
      "{.items[*].spec.containers[0].env[?(@.name==\"MAINSTAY_LOG_LEVEL\")].value}";

  private static final String NAME = "upgrade";
  private static final Path PREVIOUS =
      Checkout.root().resolve("e2e/target/lab/previous/helm/mainstay");
  private static final String PREVIOUS_IMAGE = "mainstay/mainstay:previous";
  private static final String FOREVER = "valid_lft forever";

  /** More than twice the lifetime of an address. */
  private static final Duration WATCH = Duration.ofSeconds(30);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;

  @BeforeAll
  static void startWithPreviousVersion() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).images(List.of(Mainstay.IMAGE, PREVIOUS_IMAGE)).start();
    mainstay = installPrevious();
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LONG);
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  private static Mainstay installPrevious() {
    return Mainstay.installFrom(
        PREVIOUS, cluster, "operator.image.tag=previous", "dataplane.image.tag=previous");
  }

  /** Runs first, because it needs nodes that have never seen this version. */
  @Test
  @Order(1)
  void upgradeChangesTheRedirectWithoutFailedRequests() {
    // Given
    assertThat(rules()).allSatisfy(rules -> assertThat(rules).contains("dnat to :9440"));

    // When
    rollOut(Mainstay.IMAGE, () -> Mainstay.install(cluster));

    // Then
    assertThat(rules())
        .allSatisfy(
            rules ->
                assertThat(rules).contains("tcp dport set 9440").doesNotContain("dnat to :9440"));
  }

  @Test
  @Order(2)
  void downgradeLeavesTheAddressWithoutLifetime() {
    // Given
    var _ = Mainstay.install(cluster);
    awaitImage(Mainstay.IMAGE);
    var _ =
        Waiting.untilSeen(
            "the address has a lifetime",
            LONG,
            Duration.ofSeconds(1),
            OperatorUpgradeE2E::addresses,
            lines -> lines.size() == 1 && !lines.getFirst().contains(FOREVER));

    // When
    rollOut(PREVIOUS_IMAGE, OperatorUpgradeE2E::installPrevious);

    // Then
    for (Instant end = Instant.now().plus(WATCH); Instant.now().isBefore(end); ) {
      assertThat(addresses()).singleElement().asString().contains(FOREVER);
      Waiting.sleep(Duration.ofSeconds(1));
    }
    // The previous agent keeps the newer rules, and renews its own entry in their set.
    String entry = mainstay.virtualIp() + " . 6443 timeout";
    assertThat(rules()).allSatisfy(rules -> assertThat(rules).contains(entry));
  }

  /** An upgrade may be needed just then. */
  @Test
  @Order(3)
  void operatorCanBeUpgradedWhileNodeIsDown() {
    // Given
    var _ = Mainstay.install(cluster);
    LabNode dead = cluster.others(mainstay.holder()).getFirst();
    List<LabNode> alive = cluster.others(dead);
    cluster.faults().killNode(dead);
    awaitUnreachable(dead);

    // When, then: by default, only without waiting for the replica of the dead node
    var _ = new Helm(cluster, Mainstay.NAMESPACE).upgrade(false, "operator.logLevel=DEBUG");
    alive.forEach(node -> awaitLogLevel(node, "DEBUG"));

    // When, then: Helm and kubectl can wait, because the dead node's taint is not tolerated
    var _ = Mainstay.install(cluster, "operator.logLevel=WARN", "operator.tolerateAllTaints=false");
    assertThat(alive).allSatisfy(node -> assertThat(logLevel(node)).isEqualTo("WARN"));

    // When, then
    cluster.faults().startNode(dead);
    awaitLogLevel(dead, "WARN");
  }

  /** Asserts that no request fails while all pods change to this image. */
  private static void rollOut(String image, Runnable install) {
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
            "all pods of the endpoint run " + image,
            LONG.plus(LONG),
            Duration.ofSeconds(2),
            () ->
                Pods.all(
                    cluster,
                    "{.items[*].spec.containers[0].image}",
                    "-l",
                    "mainstay.dev/endpoint=main"),
            images -> images.replace(image, "").isBlank() && mainstay.rolledOut());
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
