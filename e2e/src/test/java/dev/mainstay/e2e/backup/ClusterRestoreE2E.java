package dev.mainstay.e2e.backup;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.ClusterRestore;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The one command of {@code docs/recovery.md} through a real sshd, and nodes without an API. */
@RequiresDocker
@Tag("whole")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@ExtendWith(StopAfterFailure.class)
class ClusterRestoreE2E {
  private static final String RESTORE = "/var/lib/mainstay/etcd/restore";

  /** Puts each volume's name first, and a comment after each path. */
  private static final String EDIT =
      """
      cd /etc/kubernetes
      sed -zE 's/- hostPath:\\n([^\\n]*)\\n([^\\n]*)\\n    (name: [^\\n]*)/- \\3\\n    hostPath:\\n\\1 # ours\\n\\2/g' \
        manifests/etcd.yaml >edited.yaml
      grep -q '# ours' edited.yaml
      mv edited.yaml manifests/etcd.yaml
      """;

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private BackupGuide backups;
  private ClusterRestore admin;
  private LabNode client;

  @BeforeAll
  void start() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    backups = new BackupGuide(mainstay);
    backups.awaitIdle();
    client = cluster.node("cp-1");
    admin = ClusterRestore.from(cluster, client);
  }

  @AfterAll
  void remove() {
    SharedCluster.remove();
  }

  @Test
  @Order(1)
  void runsThatAreInterruptedInEachStepRestoreOnce() {
    // Given
    create("before-backup");
    Backup backup = backups.takeNow();
    create("after-backup");
    Backup newest = backups.takeNow();
    cluster.nodes().forEach(node -> admin.page().run(EDIT, node));
    assertThat(refused(admin.recovery()))
        .contains("etcd has a quorum", backup.name(), newest.name());
    String command = admin.restoreOf(backup.name());
    LabNode first = cluster.node(backup.node());
    List<LabNode> others = cluster.others(first);

    // When
    interrupt(command, "TERM", "Stopping etcd");
    interrupt(command, "DROP", "Restoring beside");
    interrupt(command, "KILL", first.name() + ": Waiting for etcd");
    interrupt(command, "DROP", others.getFirst().name() + ": Moved the current data");
    awaitApi(first);
    var _ = admin.page().run("kubectl create configmap after-restore " + server(first), first);
    interrupt(command, "TERM", others.getFirst().name() + ": Waiting for .* to catch up");
    interrupt(command, "KILL", others.getLast().name() + ": etcd works here");
    String output = succeeded(command);

    // Then
    assertThat(output).contains("these nodes are voters: cp-1, cp-2, cp-3");
    assertThat(succeeded(command)).contains("Nothing was changed");
    assertThat(configMaps())
        .contains("before-backup", "after-restore")
        .doesNotContain("after-backup");
    for (LabNode node : cluster.nodes()) {
      assertThat(admin.page().run("ls -d /var/lib/etcd/member*", node).lines()).hasSize(2);
    }
    assertRecorded(backup, first);
    mainstay.awaitEtcd(
        "the status lists the newer backup again",
        Duration.ofMinutes(3),
        status ->
            status.at("/backup/nodes").findValuesAsText("name").contains(newest.name())
                || status.at("/backup/last/name").asText().compareTo(newest.name()) > 0);
  }

  @Test
  @Order(2)
  void nodeThatWasOffRejoinsAfterItHasBootedWithoutAnApi() {
    // Given
    LabNode off = cluster.node("cp-3");
    Backup backup = backups.takeNow();
    while (backup.node().equals(off.name())) {
      backup = backups.takeNow();
    }
    cluster.faults().killNode(off);
    String command = admin.restoreOf(backup.name());
    assertThat(refused(command)).contains("cp-3", "--gone").doesNotContain("Stopping");
    var _ = succeeded(command + " --gone cp-3");
    mainstay.awaitEtcd(
        "cp-3 is awaited", LONG, s -> s.at("/restore/awaitedNodes/0").asText().equals("cp-3"));
    System.out.println(mainstay.replicas().page(client, "/"));
    assertThat(mainstay.etcd().at("/status/summary").asText())
        .contains("rejoin")
        .doesNotContain("use three");
    boot(off);

    // When
    onNode(off, "stop").orThrow("stop");
    ExecResult start = onNode(off, "start");
    System.out.println(onNode(off, "rejoin cp-1").orThrow("rejoin"));

    // Then
    assertThat(start.stderr()).contains("this node is not a member");
    mainstay.awaitSettled(3, 1, LONG);
  }

  @Test
  @Order(3)
  void everyCommandWorksOnTheOnlyNodeThatBoots() {
    // Given
    create("last-write");
    List<LabNode> others = cluster.others(client);
    cluster.nodes().forEach(cluster.faults()::killNode);
    boot(client);
    String alone = admin.recovery() + " --gone cp-2 --gone cp-3";

    // When
    for (String command : List.of("", "plan", "stop", "start", "etcdctl version")) {
      System.out.println(onNode(client, command).orThrow(command));
    }
    // With this variable, the tools come from a pod of their own.
    String image =
        "export ETCD_IMAGE=$(awk '/image:/ { print $2 }' /etc/kubernetes/manifests/etcd.yaml)\n";
    System.out.println(admin.page().run(image + RESTORE + " rebuild --yes", client));
    onNode(client, "undo").orThrow("undo");
    assertThat(succeeded(alone)).contains("from the data of cp-1", "are voters: cp-1.");
    boot(others.getFirst());
    var _ = succeeded(admin.recovery() + " --gone cp-3");
    boot(others.getLast());
    var _ = succeeded(admin.recovery());

    // Then
    assertThat(configMaps()).contains("last-write");
    assertThat(cluster.faults().processes(client, "unix://peer:0")).as("the tools' pod").isEmpty();
    mainstay.awaitSettled(3, 1, LONG);
  }

  private void assertRecorded(Backup backup, LabNode node) {
    mainstay.awaitEtcd(
        "the status has the restore",
        LONG,
        status ->
            status.at("/restore/backup").asText().equals(backup.name())
                && status.at("/restore/node").asText().equals(node.name())
                && status.at("/restore/awaitedNodes").isEmpty());
    assertThat(cluster.kubectl("get", "events", "-A", "--field-selector=reason=Restored").stdout())
        .containsOnlyOnce(backup.name());
    assertThat(mainstay.replicas().page(client, "/")).containsPattern("RESTORE.*" + backup.name());
  }

  /** Returns when the kubelet has started the static pods. */
  private void boot(LabNode node) {
    cluster.faults().startNode(node);
    admin.startSshd(node);
    Waiting.until(
        "etcd runs on " + node.name(),
        LONG,
        Duration.ofSeconds(1),
        () -> !cluster.faults().processes(node, "^etcd ").isEmpty());
  }

  private void awaitApi(LabNode node) {
    Waiting.until(
        "the API server of " + node.name() + " is ready",
        LONG,
        Duration.ofSeconds(1),
        () -> cluster.exec(node, "kubectl", server(node), "get", "--raw=/readyz").exitCode() == 0);
  }

  private static String server(LabNode node) {
    return "--server=https://" + node.address() + ":6443";
  }

  private void interrupt(String command, String signal, String line) {
    System.out.println(admin.interrupt(command, signal, line));
  }

  private String succeeded(String command) {
    String output = admin.run(command).orThrow(command);
    System.out.println(output);
    return output;
  }

  private String refused(String command) {
    ExecResult result = admin.run(command);
    assertThat(result.exitCode()).as(result.stdout()).isEqualTo(1);
    return result.stdout() + result.stderr();
  }

  private ExecResult onNode(LabNode node, String arguments) {
    return cluster.exec(node, LONG, "bash", "-c", RESTORE + " " + arguments);
  }

  private void create(String configMap) {
    cluster.kubectl("create", "configmap", configMap).orThrow("create " + configMap);
  }

  private String configMaps() {
    return cluster.kubectl("get", "configmaps", "-o", "name").orThrow("list");
  }
}
