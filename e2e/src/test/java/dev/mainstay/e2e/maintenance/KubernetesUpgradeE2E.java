package dev.mainstay.e2e.maintenance;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.clients.WriteLoad;
import dev.mainstay.e2e.clients.Writes;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows {@code docs/maintenance.md#upgrade-kubernetes} with the real kubeadm, under load and with
 * backups.
 */
@RequiresDocker
@Tag("whole")
class KubernetesUpgradeE2E {
  private static final String NAME = "kubernetes-upgrade";
  private static final String OLD_NODE = "mainstay/lab-kubernetes-previous:dev";
  private static final String OLD_ETCD = "mainstay/lab-etcd-previous-tools:dev";
  private static final String NEW_PODS = "mainstay/lab-pods:dev";
  private static final Duration PACE = Duration.ofMillis(200);

  /** A write that is only slow must not fail the test on a busy machine. */
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(30);

  /** kubeadm waits for four static pods, one after the other. */
  private static final Duration STEP_LIMIT = Duration.ofMinutes(12);

  /** In place of a registry, gives the lab's images the names that each kubeadm asks for. */
  private static final String NAME_IMAGES =
      """
      wanted() {
        $1 config images list --image-repository lab.invalid --kubernetes-version "$($1 version -o short)"
      }
      ctr -n k8s.io images tag --force docker.io/%s $(wanted kubeadm | grep /etcd:)
      ctr -n k8s.io images tag --force docker.io/%s $(wanted /opt/next/kubeadm)
      """
          .formatted(OLD_ETCD, NEW_PODS);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;
  private static Guide guide;
  private static BackupGuide backups;
  private static DrainGuard guard;

  @BeforeAll
  static void startWithThePreviousVersion() {
    SharedCluster.remove();
    NewCluster made =
        NewCluster.of(
            KubeadmCluster.named(NAME)
                .workers(1)
                .nodeImage(OLD_NODE)
                .images(List.of(Mainstay.IMAGE, OLD_ETCD, NEW_PODS)));
    cluster = made.cluster();
    guide = new Guide(cluster);
    Parallel.each(cluster.nodes(), node -> guide.run(NAME_IMAGES, node));
    made.create();
    made.join();
    mainstay = Mainstay.install(cluster);
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LONG);
    backups = new BackupGuide(mainstay);
    backups.awaitIdle();
    guard = new DrainGuard(mainstay);
    guard.turnOn();
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void noWriteFailsOnceANodeIsDrainedAndBackupsGoOn() {
    // Given
    awaitVersions("v1.33.", "3.5.");
    LabNode worker = cluster.nodes().getLast();
    var restorePage = new Guide(cluster);
    var _ = backups.takeNow();
    for (LabNode node : cluster.controlPlaneNodes()) {
      var _ = guide.run(restorePage.block("Save the files before the upgrade"), node);
    }
    try (var softly = new AutoCloseableSoftAssertions();
        var load =
            WriteLoad.start(
                cluster, worker, mainstay.virtualIp(), Mainstay.PORT, PACE, WRITE_LIMIT)) {
      // When, then
      for (LabNode node : cluster.controlPlaneNodes()) {
        Writes writes = upgrade(node, load);
        softly.assertThat(writes.count()).isPositive();
        softly.assertThat(writes.failed()).as("after the drain of " + node.name()).isEmpty();
        softly
            .assertThatCode(KubernetesUpgradeE2E::takeNewBackup)
            .as("backup after " + node.name())
            .doesNotThrowAnyException();
      }
      install("kubeadm", worker);
      run("Upgrade the node", worker);
      upgradeKubelet(worker);

      awaitVersions("v1.34.", "3.6.");
      mainstay.awaitSettled(3, 1, LONG);
      mainstay.awaitEtcd(
          "the backups can be restored",
          LONG,
          s -> Conditions.find(s, "BackupRestorable").path("status").asText().equals("True"));
      load.awaitWorking();
    }
  }

  /** Returns the writes from the end of the drain until the node is guarded again. */
  private static Writes upgrade(LabNode node, WriteLoad load) {
    load.spread();
    install("kubeadm", node);
    Instant began = Instant.now();
    run("Drain the node", node);
    Instant drained = Instant.now();
    assertThat(guard.permit()).isEqualTo(node.name());
    boolean first = node.equals(cluster.nodes().getFirst());
    run(first ? "Upgrade the cluster" : "Upgrade the node", node);
    upgradeKubelet(node);
    run("Uncordon the node", node);
    guard.awaitIdle();

    Writes after = load.sentSince(drained);
    System.out.printf(
        "%s: %s writes failed in the drain, and %s after it; the longest hang then was %d ms%n",
        node.name(),
        load.sentSince(began).between(began, drained).failures(),
        after.failures(),
        after.longestHang().toMillis());
    return after;
  }

  private static void upgradeKubelet(LabNode node) {
    install("kubelet", node);
    install("kubectl", node);
    run("Restart the kubelet", node);
  }

  /** In place of the package manager. */
  private static void install(String program, LabNode node) {
    var _ = guide.run("ln -sf /opt/next/" + program + " /usr/local/bin/", node);
  }

  private static void run(String block, LabNode node) {
    String step = node.name() + ": " + block;
    System.out.println(Instant.now() + " " + step);
    String commands = guide.block(block);
    System.out.println(
        cluster.exec(node, STEP_LIMIT, "bash", "-euo", "pipefail", "-c", commands).orThrow(step));
  }

  private static void takeNewBackup() {
    long before = backups.status().last().revision();
    assertThat(backups.takeNow().revision()).isGreaterThan(before);
  }

  /** Both arguments are beginnings of versions. */
  private static void awaitVersions(String kubernetes, String etcd) {
    for (LabNode node : cluster.nodes()) {
      awaitOutput(
          "kubectl get -o jsonpath={.status.nodeInfo.kubeletVersion} node " + node.name(),
          kubernetes);
    }
    for (LabNode node : cluster.controlPlaneNodes()) {
      awaitOutput(
          "kubectl get --raw /version --server " + cluster.apiServer(node) + " | jq -r .gitVersion",
          kubernetes);
    }
    mainstay.awaitEtcd(
        "all three members have etcd " + etcd,
        LONG,
        s ->
            s.path("members")
                    .valueStream()
                    .filter(m -> m.path("version").asText().startsWith(etcd))
                    .count()
                == 3);
  }

  private static void awaitOutput(String command, String start) {
    var _ =
        Waiting.untilSeen(
            command + " prints " + start,
            LONG,
            Duration.ofSeconds(2),
            () -> guide.run(command, cluster.liveControlPlaneNode()),
            output -> output.startsWith(start));
  }
}
