package dev.mainstay.e2e.backup;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;

/** All data of etcd are lost, and {@code docs/recovery.md} brings the cluster back. */
public final class RestoreSteps {
  private RestoreSteps() {}

  /** Backups must be turned on. */
  public static void assertBackupBringsTheClusterBack(Mainstay mainstay) {
    // Given
    KubeadmCluster cluster = mainstay.cluster();
    var backups = new BackupGuide(mainstay);
    LabNode client = cluster.nodes().getLast();
    try (var clients =
        RealClients.on(cluster, client, mainstay.virtualIp(), Mainstay.PORT, client)) {
      cluster.kubectl("create", "configmap", "before-backup").orThrow("create");
      Backup backup = backups.takeNow();
      LabNode node = cluster.node(backup.node());
      assertEveryNodeKnows(backups, cluster, backup);
      assertPagesShow(mainstay, node, backup);
      long later =
          revision(
              cluster.kubectl("create", "configmap", "after-backup", "-o", "json").json("create"));
      Watch watch = clients.quietWatch(clients.connect(Route.HOST));
      backups.destroyAllData();

      // When
      System.out.println(backups.restoreOn(node));

      // Then
      String maps = awaitConfigMapsOnVirtualIp(mainstay, node);
      assertThat(maps).contains("configmap/before-backup").doesNotContain("after-backup");
      assertThat(revision(cluster.read("/api/v1/namespaces/default/configmaps").json("list")))
          .isGreaterThan(later);
      backups.rejoin(node);
      clients.faultBegan();
      assertThat(clients.awaitWorking(LONG)).as("the watch from before gets events").isTrue();
      assertThat(watch.ending()).isNotEqualTo(Ending.NONE);
      assertThat(backups.takeNow().revision())
          .as("a backup of the new cluster")
          .isGreaterThan(later);
      mainstay.awaitSettled(3, 1, LONG);
    }
  }

  /** Takes a backup between two changes, for {@link #assertOlderBackupIsRestored}. */
  public static Backup takeBackupForLater(Mainstay mainstay) {
    mainstay.cluster().kubectl("create", "configmap", "before-backup").orThrow("create");
    Backup backup = new BackupGuide(mainstay).takeNow();
    mainstay.cluster().kubectl("create", "configmap", "after-backup").orThrow("create");
    return backup;
  }

  public static void assertOlderBackupIsRestored(Mainstay mainstay, Backup backup) {
    // Given
    var backups = new BackupGuide(mainstay);
    LabNode node = mainstay.cluster().node(backup.node());
    Backup newer = backups.takeNow();
    assertThat(newer.revision()).isGreaterThan(backup.revision());
    assertThat(backups.look(node)).contains(backup.name());
    backups.destroyAllData();

    // When
    System.out.println(backups.restoreOn(node, backup.name()));

    // Then
    assertThat(awaitConfigMapsOnVirtualIp(mainstay, node))
        .contains("configmap/before-backup")
        .doesNotContain("after-backup");
    backups.rejoin(node);
    assertThat(backups.takeNow().revision()).isGreaterThan(newer.revision());
    mainstay.awaitSettled(3, 1, LONG);
  }

  private static void assertEveryNodeKnows(
      BackupGuide backups, KubeadmCluster cluster, Backup backup) {
    assertThat(backups.look(cluster.node(backup.node()))).contains(backup.name());
    for (LabNode node : cluster.nodes()) {
      assertThat(backups.look(node)).contains("restore stop");
      cluster
          .exec(node, "/var/lib/mainstay/etcd/bin/etcdutl", "version")
          .orThrow("the tools on " + node.name());
      var _ =
          Waiting.untilSeen(
              "the recovery file of " + node.name() + " names " + backup.name(),
              LONG,
              Duration.ofSeconds(1),
              () -> cluster.exec(node, "cat", "/var/lib/mainstay/recovery.txt").stdout(),
              text -> text.contains(backup.name()));
    }
  }

  private static void assertPagesShow(Mainstay mainstay, LabNode node, Backup backup) {
    assertThat(mainstay.replicas().page(node, "/")).contains("BACKUP    " + backup.time());
    assertThat(
            mainstay
                .cluster()
                .exec(node, "curl", "-sfH", "Accept: text/html", "127.0.0.1:9430")
                .orThrow("the page for browsers"))
        .contains("Newest: " + backup.time());
    assertThat(mainstay.replicas().page(node, "/metrics"))
        .contains("mainstay_etcd_backup_interval_seconds{topology=\"main\"} 900.0");
  }

  private static String awaitConfigMapsOnVirtualIp(Mainstay mainstay, LabNode from) {
    String server = "--server=https://" + mainstay.virtualIp() + ":" + Mainstay.PORT;
    return Waiting.untilSeen(
        "the API answers on the virtual IP",
        LONG,
        Duration.ofSeconds(1),
        () ->
            mainstay
                .cluster()
                .exec(
                    from,
                    "kubectl",
                    server,
                    "--request-timeout=5s",
                    "get",
                    "configmaps",
                    "-o",
                    "name")
                .orThrow("list"),
        names -> !names.isEmpty());
  }

  private static long revision(JsonNode object) {
    return Long.parseLong(object.at("/metadata/resourceVersion").asText());
  }
}
