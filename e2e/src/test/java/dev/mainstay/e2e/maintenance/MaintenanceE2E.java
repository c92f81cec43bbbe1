package dev.mainstay.e2e.maintenance;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.WriteLoad;
import dev.mainstay.e2e.clients.Writes;
import dev.mainstay.e2e.kubevip.KubeVipE2E;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Planned work on a healthy cluster. Most tests drain etcd's leader, which has most to hand over.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MaintenanceE2E {
  /** So many changes of the leader are LeaderChurn. */
  private static final int CHURN = 4;

  /** Longer than the hold time of a condition, and than a health check needs to end connections. */
  private static final Duration VERDICT = Duration.ofSeconds(15);

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private DrainGuard guard;
  private EtcdLeader leader;

  @BeforeEach
  void idle() {
    mainstay = GuardedCluster.idle();
    cluster = mainstay.cluster();
    guard = new DrainGuard(mainstay);
    leader = new EtcdLeader(cluster);
  }

  @Test
  @Order(1)
  void drainEndsWhenAllNodesAreCordoned() {
    // Given
    LabNode node = leader.node();
    cluster.kubectl("cordon", "-l", "node-role.kubernetes.io/control-plane").orThrow("cordon");
    moveAddress("main", node);

    // When
    var _ = drain(node);

    // Then
    assertEmptied(node);
    assertThat(mainstay.replicas().page(node, "/metrics"))
        .contains("mainstay_etcd_drain_permit{node=\"" + node.name());
  }

  @Test
  @Order(2)
  void addressOfKubeVipLeavesToo() {
    // Given
    String address = cluster.virtualIp(7);
    KubeVipE2E.loadImage(cluster);
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: second}
        spec: {provider: KubeVip, port: 8443, deletionPolicy: Delete, virtualIPs: [{address: %s}]}
        """
            .formatted(address));
    try {
      var _ =
          mainstay.awaitEndpoint(
              "second", "it is ready", LONG, e -> Conditions.status(e, "Ready").equals("True"));
      LabNode node = leader.node();
      moveAddress("second", node);

      // When
      var _ = drain(node);

      // Then
      assertThat(cluster.kernelHolders(address, cluster.nodes()))
          .hasSize(1)
          .doesNotContain(node.name());
      assertEmptied(node);
      Drain.uncordon(cluster, node);
    } finally {
      mainstay.delete("second");
    }
  }

  @Test
  @Order(3)
  void noWriteFailsWhenEtcdAndApiServerRestartAfterTheDrain() {
    try (WriteLoad load = load()) {
      // Given
      LabNode node = leader.node();
      Drain drain = drain(node);
      assertEmptied(node);

      // When
      cluster.faults().restartControlPlane(node);

      // Then
      assertNoWriteFailedAfter(drain, load);
    }
  }

  /** The tests before it have made all moves but one. */
  @Test
  @Order(4)
  void movesOfTheLeaderAreNoChurn() {
    // When
    while (guard.disruption().at("/guard/leaderMoves").size() < CHURN) {
      int moves = guard.disruption().at("/guard/leaderMoves").size();
      Drain.uncordon(cluster, drain(leader.node()).node());
      assertThat(guard.disruption().at("/guard/leaderMoves")).hasSizeGreaterThan(moves);
    }
    Waiting.sleep(VERDICT);

    // Then
    for (LabNode node : cluster.controlPlaneNodes()) {
      JsonNode status = mainstay.replicas().status(node).at("/etcd/status");
      assertThat(Conditions.find(status, "PerformanceHealthy").path("reason").asText())
          .isNotIn("", "LeaderChurn");
    }
  }

  @Test
  @Order(5)
  void drainEvictsARunningBackupAndAnotherNodeTakesIt() {
    // Given
    var backups = new BackupGuide(mainstay);
    backups.awaitIdle();
    LabNode node = freezeNextBackup();

    // When
    Drain drain = drain(node);

    // Then
    assertThat(drain.output()).contains("evicting pod mainstay-system/mainstay-backup");
    mainstay.awaitEtcd(
        "the request was answered", LONG, s -> s.at("/backup/request").asText().equals("drained"));
    assertThat(backups.status().failure()).isNull();
    assertThat(Objects.requireNonNull(backups.status().last()).node()).isNotEqualTo(node.name());
  }

  private LabNode freezeNextBackup() {
    String freeze =
        """
        timeout 300 sh -c 'until pkill -STOP -f "^/opt/java/bin/java .*BackupMain take"; do sleep 0.1; done
          touch /run/frozen' >/dev/null 2>&1 &
        echo $! >/run/freezer
        """;
    List<LabNode> nodes = cluster.controlPlaneNodes();
    nodes.forEach(node -> cluster.exec(node, "sh", "-c", freeze).orThrow(freeze));
    try {
      cluster
          .kubectl("annotate", "etcdtopo", "main", "mainstay.dev/backup=drained")
          .orThrow("annotate");
      return Waiting.untilSeen(
              "a backup is frozen",
              LONG,
              Duration.ofSeconds(1),
              () ->
                  nodes.stream()
                      .filter(node -> cluster.exec(node, "rm", "/run/frozen").exitCode() == 0)
                      .toList(),
              frozen -> !frozen.isEmpty())
          .getFirst();
    } finally {
      nodes.forEach(node -> cluster.exec(node, "sh", "-c", "kill $(cat /run/freezer)"));
    }
  }

  @Test
  @Order(6)
  void noWriteFailsWhenTheNodeWithAllRolesIsSwitchedOffAfterItsDrain() {
    // Given
    LabNode node = mainstay.replicas().leader();
    leader.moveTo(node);
    moveAddress("main", node);
    try (WriteLoad load = load()) {
      Drain drain = drain(node);

      // When
      cluster.faults().killNode(node);

      // Then: the operator's next leader reports the loss, and keeps the permit
      Waiting.sleep(VERDICT);
      mainstay.awaitTolerance(0, LONG);
      assertNoWriteFailedAfter(drain, load);
      guard.awaitPermit(node);
    }
  }

  private Drain drain(LabNode node) {
    try (Drain drain = Drain.start(cluster, node)) {
      var _ = guard.await("the drain of " + node.name() + " ends", _ -> drain.ended());
      System.out.println(drain.summary());
      return drain;
    }
  }

  private void moveAddress(String endpoint, LabNode to) {
    cluster
        .kubectl(
            "annotate", "cpep", endpoint, "--overwrite", "mainstay.dev/switchover=" + to.name())
        .orThrow("annotate");
    var _ =
        mainstay.awaitEndpoint(
            endpoint,
            to.name() + " is the holder",
            LONG,
            e -> to.name().equals(e.getStatus().holder()));
    cluster.kubectl("annotate", "cpep", endpoint, "mainstay.dev/switchover-").orThrow("annotate");
  }

  private void assertEmptied(LabNode node) {
    assertThat(mainstay.kernelHolders(cluster.nodes())).hasSize(1).doesNotContain(node.name());
    assertThat(leader.node()).isNotEqualTo(node);
  }

  /** Lighter and more patient than the benchmark's, so that a busy machine fails no write. */
  private WriteLoad load() {
    WriteLoad load =
        WriteLoad.start(
            cluster,
            cluster.node("worker-1"),
            mainstay.virtualIp(),
            Mainstay.PORT,
            Duration.ofMillis(400),
            Duration.ofSeconds(6));
    load.spread();
    return load;
  }

  private static void assertNoWriteFailedAfter(Drain drain, WriteLoad load) {
    load.awaitWorking();
    Writes writes = load.sentSince(drain.endedAt());
    System.out.println("failed writes after the drain: " + writes.failures());
    assertThat(writes.failed()).isEmpty();
  }
}
