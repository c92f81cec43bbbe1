package dev.mainstay.e2e.etcd;

import static dev.mainstay.e2e.etcd.SmallDatabase.LOOK;
import static dev.mainstay.e2e.etcd.SmallDatabase.SOON;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Events;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StaticPods;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A stacked etcd runs full in the mode Repair. The last member has a disk that can be made small.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FullDatabaseCureE2E {
  private static final String NAME = "cure";
  private static final long QUOTA = 100L << 20;
  private static final String DATA = "/var/lib/etcd";

  /** Longer than the last replica waits for its turn, and than the time between two compactions. */
  private static final Duration EVERY_TURN = Duration.ofSeconds(35);

  private static Mainstay mainstay;
  private static KubeadmCluster cluster;
  private static SmallDatabase database;
  private static LabNode first;
  private static LabNode last;

  @BeforeAll
  static void startWithSmallQuota() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).start();
    database = new SmallDatabase(cluster);
    first = cluster.nodes().getFirst();
    last = cluster.nodes().getLast();
    cluster.nodes().parallelStream().forEach(node -> database.setQuota(node, QUOTA));
    awaitWrite("before");
    moveDataToOwnDisk();
    mainstay = Mainstay.install(cluster);
    mainstay.applySamples();
    follow("Turn the repairs on.");
    mainstay.awaitSettled(3, 1, LONG);
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  /** New pods do not know of the last cure, after which the next one would wait for an hour. */
  @BeforeEach
  void forgetLastCure() {
    if (mainstay.etcd().at("/status/repairs/actions").isEmpty()) {
      return;
    }
    cluster
        .exec(
            first,
            SOON,
            "kubectl",
            "-n",
            Mainstay.NAMESPACE,
            "delete",
            "pods",
            "-l",
            "mainstay.dev/component=operator")
        .orThrow("delete the replicas");
    cluster
        .nodes()
        .forEach(
            node ->
                mainstay
                    .replicas()
                    .awaitStatus(
                        node,
                        "three members",
                        SOON,
                        p -> p.at("/etcd/status/members").size() == 3));
  }

  @Test
  @Order(1)
  void writesWorkAgainWithNoPerson() {
    // When half of the file is data, and half is old versions
    fill(100);
    long full = System.nanoTime();
    awaitWrite("cured");
    System.out.printf(
        "NOSPACE at 100 MiB: writes work again after %d ms%n",
        Duration.ofNanos(System.nanoTime() - full).toMillis());

    // Then
    awaitReport("Repaired", "Succeeded", "3 of 3");
    assertThat(
            etcdctl("get", "--prefix", "--keys-only", "filler/")
                .lines()
                .filter(key -> !key.isEmpty()))
        .hasSize(100);
    assertThat(cluster.nodes())
        .filteredOn(
            node ->
                mainstay
                    .replicas()
                    .page(node, "/metrics")
                    .contains("result=\"Succeeded\",topology=\"main\",type=\"DisarmNoSpace\"} 1"))
        .hasSize(1);
    mainstay.awaitSettled(3, 1, LONG);
  }

  @Test
  @Order(2)
  void tooMuchDataAndTheStopFileEachHoldTheCure() {
    // When
    fill(1000);

    // Then
    awaitPages("the data itself is too large");

    // When
    follow("Stop the recovery.");
    awaitPages("has the stop file");
    etcdctl("del", "--prefix", "filler/");
    database.restartReplica(first);
    Waiting.sleep(EVERY_TURN);

    // Then
    assertThat(database.takesWrite("stopped")).isFalse();
    awaitPages("has the stop file");
    assertThat(cluster.nodes())
        .noneMatch(node -> mainstay.replicas().status(node).path("leading").asBoolean());

    // When
    follow("Resume the recovery.");

    // Then
    awaitWrite("deleted");
    awaitReport("RepairFailed", "Failed", "too large");
  }

  @Test
  @Order(3)
  void diskWithNoRoomForTheCopyEndsTheCureAndHarmsNothing() {
    // Given
    follow("Stop the recovery without the API, as root on any control-plane node.");
    fill(100);
    awaitPages("has the stop file");
    List<MatchResult> steps =
        SmallDatabase.STEP.matcher(mainstay.replicas().page(first, "/")).results().toList();
    // With values this large, a compaction needs as much room as the copy.
    takeStep(steps.getFirst());
    resizeDisk("$(($(df -m --output=used " + DATA + " | tail -1) + 25))m");
    var process = cluster.faults().processes(last, "^etcd ");

    // When
    follow("Resume the recovery.");
    awaitPages("no space left on device");
    database.restartReplica(first);
    resizeDisk("2g");
    Waiting.sleep(EVERY_TURN);

    // Then: a second try would have worked
    awaitPages("defragmentation of " + last.name() + " did not shrink");
    assertThat(database.takesWrite("no-room")).isFalse();
    assertThat(cluster.faults().processes(last, "^etcd ")).isEqualTo(process);

    // When
    steps.stream().skip(1).forEach(FullDatabaseCureE2E::takeStep);

    // Then
    awaitWrite("by-hand");
    awaitReport("RepairFailed", "Failed", "no space left on device");
    mainstay.awaitSettled(3, 1, LONG);
  }

  /**
   * Writes values of 500 kB to so many keys in turn, until etcd refuses. Each count has its own
   * keys.
   */
  private static void fill(int keys) {
    String script =
        "for i in $(seq 800); do head -c 500000 /dev/zero | %s put filler/%d/$((i %% %<d)) 2>&1 | grep -q 'space exceeded' && exit; done; exit 1"
            .formatted(String.join(" ", Etcdctl.commandLine()), keys);
    cluster.exec(first, LONG, "bash", "-c", script).orThrow("fill the database");
  }

  private static void takeStep(MatchResult step) {
    database.run(
        step.group(1).equals("any") ? last : cluster.node(step.group(1)), "sh", step.group(2));
  }

  private static String etcdctl(String... command) {
    return Etcdctl.run(cluster, first, command).orThrow("etcdctl " + command[0]);
  }

  /** The kubelet starts the killed member again, and its new container gets the new mount. */
  private static void moveDataToOwnDisk() {
    cluster.nodes().forEach(FullDatabaseCureE2E::awaitMember);
    List<Integer> process = cluster.faults().processes(last, "^etcd ");
    var _ = cluster.faults().signal(last, process, "STOP");
    database.run(
        last,
        "sh",
        "cp -a %s/member /root && mount -t tmpfs -o size=2g none %<s && mv /root/member %<s"
            .formatted(DATA));
    var _ = cluster.faults().signal(last, process, "KILL");
    awaitMember(last);
  }

  private static void awaitMember(LabNode node) {
    Waiting.until(
        "etcd and the API server work on " + node.name(),
        LONG,
        LOOK,
        () ->
            Etcdctl.run(cluster, node, "endpoint", "health").exitCode() == 0
                && StaticPods.isReady(cluster, node));
  }

  private static void resizeDisk(String size) {
    database.run(last, "bash", "mount -o remount,size=" + size + " " + DATA);
  }

  private static void follow(String comment) {
    var guide = new Guide(cluster);
    guide.run(guide.block(comment), last);
  }

  private static void awaitWrite(String name) {
    Waiting.until("the API takes writes", LONG, LOOK, () -> database.takesWrite(name));
  }

  private static void awaitPages(String text) {
    for (LabNode node : cluster.nodes()) {
      mainstay
          .replicas()
          .awaitStatus(
              node, text, SOON, p -> p.at("/etcd/spacePlan/summary").asText().contains(text));
    }
  }

  private static void awaitReport(String event, String result, String text) {
    mainstay.awaitEtcd(
        "a repair with " + text,
        SOON,
        s ->
            s.at("/repairs/actions").findParents("result").stream()
                .anyMatch(
                    line ->
                        line.path("result").asText().equals(result)
                            && line.path("message").asText().contains(text)));
    new Events(cluster, "EtcdTopology", "main").await(event, text);
  }
}
