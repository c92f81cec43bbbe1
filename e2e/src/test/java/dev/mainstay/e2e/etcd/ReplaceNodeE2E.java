package dev.mainstay.e2e.etcd;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.NodeReplacement;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.services.Events;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Follows {@code docs/maintenance.md#replace-a-dead-node} in the mode Repair, with the old name and
 * address.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplaceNodeE2E {
  private static Mainstay mainstay;
  private static KubeadmCluster cluster;

  @BeforeAll
  static void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes("replace").start();
    mainstay = Mainstay.install(cluster);
    mainstay.applySamples();
  }

  @BeforeEach
  void repair() {
    patch("{\"paused\":false,\"actions\":{\"mode\":\"Repair\"}}");
    awaitThreeNodes();
  }

  @Test
  @Order(1)
  void joinWorksAfterMainstayHasRemovedTheMember() {
    // Given
    LabNode lost = mainstay.etcdLeader();
    var replacement = new NodeReplacement(cluster, lost, Mainstay.IMAGES);
    Instant start = Instant.now();

    // When
    cluster.loseControlPlaneNode(lost);

    // Then
    print("Node deleted", start);
    awaitWarning("will block the join of a control-plane node. Mainstay will remove it");
    print("warning on the resource", start);
    replacement.awaitRemoval();
    print("member removed", start);
    follow("Wait for the removal");
    events().await("Repaired", "Removal of member " + lost.name());
    assertThat(replacement.run().address()).isEqualTo(lost.address());
    print("new node Ready", start);
    awaitThreeNodes();
    print("both resources Ready", start);
  }

  @Test
  @Order(3)
  void earlyJoinWorksAfterTheResetThatTheResourceAsksFor() {
    // Given: the pause keeps the join early, however slow this machine is
    patch("{\"paused\":true}");
    LabNode lost = cluster.others(mainstay.etcdLeader()).getFirst();
    cluster.loseControlPlaneNode(lost);
    LabNode machine = new NodeReplacement(cluster, lost, Mainstay.IMAGES).boot();

    // When: the second try is like a newer kubeadm, which gets past its check of etcd
    ExecResult refused = cluster.exec(machine, Duration.ofSeconds(30), "lab-kubeadm", "join");
    ExecResult forced =
        cluster.exec(
            machine,
            "/usr/local/bin/kubeadm",
            "join",
            "--config=/etc/lab/kubeadm.yaml",
            "--ignore-preflight-errors=all",
            "--skip-phases=check-etcd");

    // Then
    assertThat(refused.stdout()).contains("[check-etcd]").doesNotContain("[kubelet-start]");
    assertThat(forced.exitCode()).as(forced.stdout()).isNotZero();
    awaitWarning("run kubeadm reset");
    registerNode(machine);
    awaitWarning("run kubeadm reset there, delete that Node, wait for the removal, and join again");
    assertThat(mainstay.etcd().at("/status/members")).hasSize(3);

    // When
    cluster.reset(machine);
    cluster.kubectl("delete", "node", machine.name()).orThrow("kubectl delete node");
    patch("{\"paused\":false}");
    follow("Wait for the removal");
    cluster.join(machine);

    // Then
    awaitThreeNodes();
  }

  @Test
  @Order(2)
  void leadershipLeavesACordonedNode() {
    // Given
    LabNode leader = mainstay.etcdLeader();

    // When
    cluster.kubectl("cordon", leader.name()).orThrow("kubectl cordon");

    // Then
    events().await("Repaired", "from the cordoned node " + leader.name());
    assertThat(new EtcdLeader(cluster).node().name()).isNotEqualTo(leader.name());
    Drain.uncordon(cluster, leader);
    patch("{\"actions\":{\"mode\":\"Observe\"}}");
    mainstay.awaitEtcd("no field that an older release lacks", LONG, s -> !s.has("repairs"));
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove("replace");
  }

  /**
   * Plays a kubelet that uses the cluster's endpoint. That of 1.34 waits for its own API server.
   */
  private static void registerNode(LabNode machine) {
    String script =
        """
        kubectl get node %1$s || kubectl create -f - <<END
        {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "%1$s"},
         "status": {"addresses": [{"type": "InternalIP", "address": "%2$s"}]}}
        END
        """
            .formatted(machine.name(), machine.address());
    cluster.exec(cluster.liveControlPlaneNode(), "sh", "-c", script).orThrow("creating the Node");
  }

  private static void awaitThreeNodes() {
    mainstay.awaitSettled(3, 1, LONG);
    mainstay.awaitEtcd("three recorded Nodes", LONG, s -> s.at("/repairs/nodes").size() == 3);
  }

  private static void awaitWarning(String text) {
    mainstay.awaitEtcd(text, LONG, s -> s.path("warnings").toString().contains(text));
    System.out.println(follow("Read what happens to the member"));
  }

  private static String follow(String block) {
    var guide = new Guide(cluster);
    return guide.run(guide.block(block), cluster.liveControlPlaneNode());
  }

  private static Events events() {
    return new Events(cluster, "EtcdTopology", "main");
  }

  private static void patch(String spec) {
    cluster
        .kubectl("patch", "etcdtopo", "main", "--type=merge", "-p", "{\"spec\":" + spec + "}")
        .orThrow("patch of " + spec);
  }

  private static void print(String what, Instant start) {
    System.out.printf(
        "replace a node: %s %d s after the power loss%n",
        what, Duration.between(start, Instant.now()).toSeconds());
  }
}
