package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Helm;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.PreviousVersion;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Events;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** An installation of the {@link PreviousVersion} without any protection gets them all. */
@RequiresDocker
@Tag("whole")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DefaultsUpgradeE2E {
  private static final String NAME = "defaults";

  private PreviousVersion previous;
  private KubeadmCluster cluster;
  private Mainstay mainstay;
  private Helm helm;

  @BeforeAll
  void start() {
    previous = PreviousVersion.read();
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).images(List.of(Mainstay.IMAGE, previous.image())).start();
    helm = new Helm(cluster, Mainstay.NAMESPACE);
    mainstay = previous.install(cluster);
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LONG);
  }

  @AfterAll
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(0)
  void upgradeFromAnEarlierVersionIsRefused() {
    labelOperator("0.5.0");
    try {
      assertThatThrownBy(helm::install).hasMessageContaining("Upgrade to 0.6.0 first");
    } finally {
      labelOperator("0.6.0");
    }
  }

  private void labelOperator(String version) {
    String label = "app.kubernetes.io/version=" + version;
    cluster
        .kubectl("-n", Mainstay.NAMESPACE, "label", "--overwrite", "ds/mainstay-operator", label)
        .orThrow("label");
  }

  @Test
  @Order(1)
  void upgradeWithOnlyTheImageProtects() {
    OperatorUpgradeE2E.rollOutUnderApiLoad(mainstay, Mainstay.IMAGE, helm::install);
    DefaultProtections.assertAll(mainstay);
    new BackupGuide(mainstay).awaitIdle();
    var _ =
        mainstay.awaitEndpoint(
            "the certificates in each node's files are checked",
            LONG,
            e ->
                Conditions.find(e, "CertificatesValid")
                    .filter(c -> c.message().contains("Not checked: the kubelets' rotating"))
                    .isPresent());
  }

  @Test
  @Order(2)
  void portStaysClosedWithoutTheAgentsRules() {
    // Given
    LabNode node = cluster.others(mainstay.holder()).getFirst();
    String agent = " -f 'operator[.]agent[.]'";
    try {
      // When
      String flush = "pkill -STOP" + agent + " && nft delete table ip mainstay_0";
      cluster.exec(node, "sh", "-c", flush).orThrow(flush);

      // Then
      String port = node.address() + ":9440";
      assertThat(DefaultProtections.answers(cluster, mainstay.holder(), port)).isFalse();
      assertThat(DefaultProtections.answers(cluster, node, port)).isTrue();
      assertThat(cluster.exec(node, "nft", "list", "tables").stdout()).doesNotContain("mainstay_0");
    } finally {
      var _ = cluster.exec(node, "sh", "-c", "pkill -CONT" + agent);
    }
  }

  @Test
  @Order(3)
  void poolSaysThatPoolsAreOff() {
    cluster.apply(Checkout.sample("more/address-pool.yaml"));
    Waiting.until(
        "the pool is stalled",
        LONG,
        Duration.ofSeconds(2),
        () -> cluster.kubectl("get", "addresspools").stdout().contains("PoolsDisabled"));
    cluster.kubectl("delete", "addresspools", "--all").orThrow("delete the pool");
  }

  @Test
  @Order(4)
  void rollbackWorksAfterEveryOptOut() {
    // When
    helm.install(
        "backup.enabled=false,maintenance.enabled=false",
        "serviceGuard.enabled=false,deletionGuard.enabled=false");

    // Then
    mainstay.awaitEtcd(
        "backups and guard are off, which is no failure",
        LONG,
        s ->
            s.at("/protection/backups").asText().equals("Off")
                && !s.path("disruption").has("guard")
                && Conditions.find(s, "Ready").path("status").asText().equals("True"));
    new Events(cluster, "EtcdTopology", "main").await("ProtectionTurnedOff", "Backups have ended");
    cluster
        .kubectl("delete", "namespace", Mainstay.NAMESPACE, "--dry-run=server")
        .orThrow("delete");

    // When, Then
    helm.rollBack(2);
    mainstay.replicas().awaitRolledOut();
    DefaultProtections.assertAll(mainstay);
  }

  @Test
  @Order(5)
  void rollbackToThePreviousVersionFreesDrainsAndKeepsTheBackups() {
    // Given
    var backups = new BackupGuide(mainstay);
    backups.awaitIdle();
    var last = backups.status().last();

    // When
    OperatorUpgradeE2E.rollOutUnderApiLoad(mainstay, previous.image(), () -> helm.rollBack(1));

    // Then
    new DrainGuard(mainstay).awaitObjects("nothing is left of the guard", List::isEmpty);
    mainstay.awaitEtcd(
        "the previous version writes the status",
        LONG,
        s -> !s.has("backup") && s.path("state").asText().equals("Healthy"));
    assertThat(backups.look(cluster.node(last.node()))).contains(last.name());
  }
}
