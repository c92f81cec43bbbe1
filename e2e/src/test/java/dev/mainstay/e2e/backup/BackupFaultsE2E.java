package dev.mainstay.e2e.backup;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.Images;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Store;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Faults around a backup pod and a restore. The tests of operator/backup have those inside. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupFaultsE2E {
  private static final String FOLDER = "/var/lib/mainstay/etcd";

  private static Mainstay mainstay;
  private static KubeadmCluster cluster;
  private static BackupGuide backups;
  private static Store store;

  @BeforeAll
  static void backupsWithAStore() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    backups = new BackupGuide(mainstay);
    store = Store.start(cluster);
    var _ = backups.addStore(store);
  }

  @AfterAll
  static void removeCluster() {
    SharedCluster.remove();
  }

  @AfterEach
  void backupsWorkAgain() {
    // A restore makes a backup due. One that is taken beside its upload would be sent later.
    mainstay.awaitEtcd(
        "no backup is being taken or uploaded",
        LONG,
        s -> !s.path("backup").has("runningOn") && !s.path("backup").has("uploadingSince"));
    Backup next = backups.takeNow();
    // A backup that is taken beside a slow upload is sent after that.
    mainstay.awaitEtcd("the bucket has " + next.name(), LONG, _ -> store.has(next.name()));
    assertThat(files(cluster.node(next.node())))
        .noneMatch(name -> name.endsWith(".new") || name.endsWith(".part"));
  }

  @Test
  void fullDiskIsReportedAndDeletesNothing() {
    // Given: a small disk that has the newest backups
    Backup last = backups.status().last();
    onAll(
        "mv %1$s %1$s.disk; mkdir -p %1$s; mount -t tmpfs -o size=300m none %1$s; cp -a %1$s.disk/. %1$s"
            .formatted(FOLDER));
    try {
      // When
      String message = requestAndAwait("DiskFull");

      // Then
      assertThat(message).contains(FOLDER);
      assertThat(backups.status().last()).isEqualTo(last);
      assertThat(files(cluster.node(last.node()))).contains(last.name() + ".db");
    } finally {
      onAll("umount -l %1$s; rm -r %1$s; mv -T %1$s.disk %1$s".formatted(FOLDER));
    }
  }

  @Test
  void backupOnAFullNodeEvictsNoPod() {
    // Given pods that request all CPU that is left
    for (LabNode node : cluster.nodes()) {
      String commands =
          """
          export KUBECONFIG=/etc/kubernetes/admin.conf
          all=$(kubectl get node %1$s -o jsonpath={.status.allocatable.cpu})
          used=$(kubectl describe node %1$s | awk '$1 == "cpu" { print $2 + 0 }')
          kubectl run full-%1$s --labels=full=true --image=%2$s --restart=Never --override-type=strategic --overrides='{"spec": {
            "nodeName": "%1$s", "hostNetwork": true, "containers": [{"name": "full-%1$s", "command": ["sleep", "600"],
            "resources": {"requests": {"cpu": "'$((all * 1000 - used))m'"}}}]}}'
          kubectl wait pod/full-%1$s --for=condition=Ready --timeout=1m
          """
              .formatted(node.name(), Mainstay.IMAGE);
      cluster.exec(node, LONG, "bash", "-ec", commands).orThrow(commands);
    }
    try {
      // When
      Backup last = backups.status().last();
      Backup next = backups.takeNow();

      // Then
      assertThat(next.time()).isGreaterThan(last.time());
      assertThat(cluster.kubectl("get", "pods", "-l", "full", "-o", "jsonpath={..phase}").stdout())
          .isEqualTo("Running Running Running");
    } finally {
      cluster.kubectl("delete", "pods", "-l", "full", "--now").orThrow("delete");
    }
  }

  @Test
  void fillingDiskFreesTheOldestBackup() {
    // Given: a disk on which the older of two backups takes the room above the reserve
    onAll(
        """
        mv %1$s %1$s.disk; mkdir -p %1$s; mount -t tmpfs -o size=2200m none %1$s; cd %1$s
        old() {
          name=etcd-2020010$1T000000Z-old
          head -c $2 /dev/zero >$name.db
          echo format=1 name=$name time=2020-01-0$1T00:00:00Z revision=$1 keys=1 bytes=$2 \\
            sha256=%2$s save-millis=1 restore-millis=1 prove-millis=1 keys-compared=1 | tr ' ' '\\n' >$name.info
        }
        old 1 160000000; old 2 1
        """
            .formatted(FOLDER, "0".repeat(64)));
    try {
      // When
      Backup next = backups.takeNow();

      // Then
      LabNode node = cluster.node(next.node());
      assertThat(files(node))
          .contains("etcd-20200102T000000Z-old.db")
          .doesNotContain("etcd-20200101T000000Z-old.db");
      assertThat(backups.status().nodes())
          .anyMatch(n -> "2020-01-02T00:00:00Z".equals(n.oldestTime()));
      assertThat(cluster.exec(node, "cat", FOLDER + "/" + next.name() + ".info").orThrow("cat"))
          .contains("requested=true", "kubernetes-version=v1.");
      JsonNode current = backupCurrent();
      assertThat(current.path("reason").asText()).isEqualTo("HistoryShortened");
      assertThat(mainstay.etcd().at("/status/warnings").toString())
          .contains(next.node(), "backup.hostPath");
    } finally {
      onAll("umount -l %1$s; rm -r %1$s; mv -T %1$s.disk %1$s".formatted(FOLDER));
    }
  }

  @Test
  void imageWithoutEtcdutlLeavesTheToolsAndItsRemedyWorks(@TempDir Path folder) throws IOException {
    // Given: the name of the members' image stands for one like that of kubeadm 1.34.0
    String image = "lab.invalid/etcd:no-etcdutl";
    Images.build(
        image,
        Files.writeString(
            folder.resolve("Dockerfile"),
            """
            FROM scratch
            COPY --from=mainstay/lab-pods:dev /usr/local/bin/etcd /usr/local/bin/etcdctl /usr/local/bin/
            """));
    cluster.loadImages(List.of(image));
    String own = "$(sed -n 's/^ *image: //p' /etc/kubernetes/manifests/etcd.yaml)";
    String complete = "lab.invalid/etcd:complete";
    tag(own, complete);
    tag(image, own);
    try {
      // When, Then
      assertThat(requestAndAwait("RestoreFailed")).contains("backup.image");
      onAll(FOLDER + "/bin/etcdutl version");

      // When
      Backup last = backups.status().last();
      mainstay.set("backup.image=" + complete);

      // Then
      assertThat(backups.takeNow().time()).isGreaterThan(last.time());
    } finally {
      tag(complete, own);
    }
  }

  @Test
  void slowUploadDelaysNoBackup() {
    // Given
    store.freeze();
    try {
      var _ = request();
      mainstay.awaitEtcd("the upload is slow", LONG, s -> s.at("/backup").has("uploadingSince"));
      BackupStatus before = backups.status();

      // When
      Backup next = backups.takeNow();

      // Then
      assertThat(next.time()).isGreaterThan(before.last().time());
      assertThat(backups.status().uploadingSince()).isEqualTo(before.uploadingSince());
    } finally {
      store.unfreeze();
    }
    mainstay.awaitEtcd(
        "the newest backup was sent",
        LONG,
        s -> s.at("/backup/offsite/name").equals(s.at("/backup/last/name")));
  }

  @Test
  void refusingStoreIsReportedAndTheUploadIsRepeated() {
    // Given
    secretKey("wrong");
    try {
      // When
      String message = requestAndAwait("OffsiteFailed");

      // Then
      assertThat(message).contains("403");
    } finally {
      secretKey("lab-secret");
    }
    String taken = backups.status().last().name();
    mainstay.awaitEtcd(
        "the upload was repeated", LONG, s -> s.at("/backup/offsite/name").asText().equals(taken));
  }

  @Test
  void hangingStoreIsReportedAndTheBackupOnTheNodeCounts() {
    // Given
    Backup last = backups.status().last();
    store.freeze();
    try {
      // When
      var _ = requestAndAwait("OffsiteFailed");

      // Then
      assertThat(backups.status().last().time()).isGreaterThan(last.time());
    } finally {
      store.unfreeze();
    }
  }

  @Test
  void nextLeaderReadsTheResultOfThePod() {
    // Given
    String id = request();
    mainstay.awaitEtcd("the pod exists", LONG, s -> s.at("/backup").has("runningOn"));

    // When
    onAll("pkill -KILL -f '[d]ev.mainstay.operator.runtime.Main'");

    // Then
    mainstay.awaitEtcd(
        "the request was answered", LONG, s -> s.at("/backup/request").asText().equals(id));
    assertThat(backups.status().failure()).isNull();
  }

  @Test
  void killedPodIsReported() {
    // Given
    Backup last = backups.status().last();
    String kill =
        "(timeout 60 sh -c 'until pkill -KILL -f \"^/opt/java/bin/java .*BackupMain take\"; do sleep 0.1; done' >/dev/null 2>&1 & echo $! >/run/killer)";
    cluster.others(mainstay.etcdLeader()).forEach(node -> cluster.exec(node, "sh", "-c", kill));
    try {
      // When
      String message = requestAndAwait("SaveFailed");

      // Then
      assertThat(message).contains("status 137");
      assertThat(backups.status().last()).isEqualTo(last);
    } finally {
      onAll("kill $(cat /run/killer) || true");
    }
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void livingNodeGetsABackupWhenTheNewestIsSwitchedOff() {
    // Given: the newest backup has no off-site copy
    offsite("null");
    Backup lost = backups.takeNow();
    LabNode node = cluster.node(lost.node());
    try {
      // When
      cluster.faults().killNode(node);

      // Then: the schedule alone would wait for an hour
      mainstay.awaitEtcd(
          "a living node has a newer backup",
          LONG,
          s -> s.at("/backup/last/time").asText().compareTo(lost.time()) > 0);
      Backup next = backups.status().last();
      assertThat(next.node()).isNotEqualTo(lost.node());
      assertThat(files(cluster.node(next.node()))).contains(next.name() + ".db");
      assertThat(backupCurrent().path("message").asText()).contains("An extra backup began at");
    } finally {
      cluster.faults().startNode(node);
      cluster.awaitReady(node);
      offsite("{\"secretRef\":{\"name\":\"etcd-backup\"}}");
      mainstay.awaitSettled(3, 1, LONG);
    }
  }

  /** Late, because the new cluster gets an extra backup that compares its members. */
  @Test
  @Order(Order.DEFAULT + 2)
  void restoreThatBringsARetiredKeyBackUploadsNothing() {
    // Given a backup from before the key was replaced
    Backup old = backups.takeNow();
    LabNode first = cluster.node(old.node());
    var page = new Guide(cluster);
    store.installAge(first);
    page.run("age-keygen -pq=false -o new-key.txt", first);
    page.run(page.block("Replace the recipient"), first);
    String replaced = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    mainstay.awaitEtcd(
        "each node has heard of it",
        LONG,
        s ->
            s.at("/backup/nodes").findValuesAsText("checkedTime").stream()
                .allMatch(time -> time.compareTo(replaced) >= 0));
    List<String> before = store.objects();

    // When
    System.out.println(backups.restoreOn(first, old.name()));
    backups.rejoin(first);

    // Then
    assertThat(requestAndAwait("OffsiteFailed")).contains("Write it again");
    assertThat(store.objects()).isEqualTo(before);

    // When, Then
    page.run(page.block("Replace the recipient"), first);
    mainstay.awaitEtcd(
        "the newest backup was sent",
        LONG,
        s -> s.at("/backup/offsite/name").equals(s.at("/backup/last/name")));
  }

  /** Follows the restore of the test before. */
  @Test
  @Order(Order.DEFAULT + 3)
  void undoMonthsAfterARestoreOnlyStartsTheStoppedNode() {
    // Given
    LabNode first = cluster.node(mainstay.topology().getStatus().restore().node());
    onAll("touch -c -d '90 days ago' /etc/kubernetes/mainstay-stopped/restore.journal");
    cluster.kubectl("create", "configmap", "after-restore").orThrow("create");
    LabNode stopped = cluster.others(first).getLast();
    restore(stopped, "stop").orThrow("stop");

    // When
    restore(stopped, "undo").orThrow("undo");
    var others = cluster.others(stopped).stream().map(node -> restore(node, "undo")).toList();

    // Then
    assertThat(others)
        .allSatisfy(
            undo ->
                assertThat(undo.stderr())
                    .contains("Nothing was changed")
                    .containsPattern("restore undo \\d{8}T\\d{6}Z"));
    String server = "--server=" + cluster.apiServer(stopped);
    var _ =
        Waiting.untilSeen(
            "the API server of " + stopped.name() + " has the ConfigMap",
            LONG,
            Duration.ofSeconds(1),
            () ->
                cluster.exec(
                    stopped, "kubectl", server, "--request-timeout=5s", "get", "cm/after-restore"),
            result -> result.exitCode() == 0);
    onAll("! ls -d /var/lib/etcd/member.undone-*");
    mainstay.awaitSettled(3, 1, LONG);
  }

  private static ExecResult restore(LabNode node, String command) {
    return cluster.exec(node, LONG, FOLDER + "/restore", command);
  }

  private static void offsite(String value) {
    String patch = "{\"spec\":{\"backup\":{\"offsite\":" + value + "}}}";
    cluster.kubectl("patch", "etcdtopo", "main", "--type=merge", "-p", patch).orThrow("patch");
  }

  private static String request() {
    String id = Long.toString(System.nanoTime());
    cluster
        .kubectl("annotate", "--overwrite", "etcdtopo", "main", "mainstay.dev/backup=" + id)
        .orThrow("annotate");
    return id;
  }

  /** Returns the message of BackupCurrent. */
  private static String requestAndAwait(String reason) {
    String id = request();
    mainstay.awaitEtcd(
        "the request was answered",
        LONG.plus(LONG),
        s -> s.at("/backup/request").asText().equals(id));
    JsonNode current = backupCurrent();
    System.out.println(current);
    assertThat(current.path("reason").asText()).as(current.toString()).isEqualTo(reason);
    return current.path("message").asText();
  }

  private static JsonNode backupCurrent() {
    return Conditions.find(mainstay.etcd().path("status"), "BackupCurrent");
  }

  private static void tag(String image, String name) {
    onAll("ctr -n k8s.io images tag --force " + image + " " + name);
  }

  private static void secretKey(String key) {
    cluster
        .kubectl(
            "patch",
            "secret",
            "etcd-backup",
            "-n",
            Mainstay.NAMESPACE,
            "-p",
            "{\"stringData\":{\"secretKey\":\"" + key + "\"}}")
        .orThrow("patch");
  }

  private static List<String> files(LabNode node) {
    return cluster.exec(node, "ls", FOLDER).orThrow("ls").lines().toList();
  }

  private static void onAll(String commands) {
    cluster.nodes().forEach(node -> cluster.exec(node, "sh", "-ec", commands).orThrow(commands));
  }
}
