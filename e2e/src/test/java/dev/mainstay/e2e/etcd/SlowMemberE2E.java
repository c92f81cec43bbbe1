package dev.mainstay.e2e.etcd;

import static dev.mainstay.e2e.etcd.external.ExternalTopology.message;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Impairment;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Events;
import dev.mainstay.e2e.support.NewConnections;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Slow disks, with {@code actions.moveSlowLeader}. */
@RequiresDocker
@Tag("whole")
class SlowMemberE2E {
  private static final Duration SYNC = Duration.ofMillis(400);
  private static final String PERFORMANCE = "PerformanceHealthy";
  private static Mainstay mainstay;
  private static KubeadmCluster cluster;

  @BeforeAll
  static void allowChanges() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
  }

  @AfterEach
  void healthyAgain() {
    moveSlowLeader(false);
    mainstay.awaitEtcd("no member is slow", LONG, s -> !message(s, PERFORMANCE).contains("median"));
    NewConnections.awaitOnly(mainstay, cluster.nodes());
  }

  @Test
  void slowLeaderIsNamedAndMovedAndThenAvoided() {
    // Given
    var etcd = new EtcdLeader(cluster);
    LabNode slow = etcd.node();
    var events = new Events(cluster, "EtcdTopology", "main");
    Instant began = Instant.now();

    // When
    try (var _ = Impairment.slowDisks(cluster, List.of(slow), SYNC)) {
      // Then
      String finding = slow.name() + ": the median WAL fsync takes about";
      mainstay.awaitEtcd(
          "the leader is slow", LONG, s -> message(s, PERFORMANCE).contains(finding));
      System.out.println("slow leader named after " + Duration.between(began, Instant.now()));
      events.await("SlowMember", "move-leader");
      var _ =
          Waiting.untilSeen(
              "the page has the command",
              LONG,
              Duration.ofSeconds(1),
              () -> mainstay.replicas().page(slow, "/"),
              page -> page.contains(finding) && page.contains("move-leader"));
      assertThat(etcd.node()).isEqualTo(slow);
      assertThat(mainstay.replicas().page(slow, "/leaving")).doesNotContain("avoid");

      // When
      moveSlowLeader(true);

      // Then
      events.await("Repaired", "from the slow member " + slow.name());
      assertThat(etcd.node()).isNotEqualTo(slow);
      var _ =
          Waiting.untilSeen(
              "the agents are told",
              LONG,
              Duration.ofSeconds(1),
              () -> mainstay.replicas().page(mainstay.holder(), "/leaving"),
              page -> page.contains(slow.name() + " DISK"));
      NewConnections.awaitOnly(mainstay, cluster.others(slow));
    }
  }

  @Test
  void slowDisksOnAllNodesMoveNothing() {
    // Given
    moveSlowLeader(true);
    mainstay.awaitEtcd("moves are on", LONG, s -> s.has("repairs"));

    // When
    try (var _ = Impairment.slowDisks(cluster, SYNC.dividedBy(2))) {
      // Then
      Instant end = Instant.now().plusSeconds(60);
      while (Instant.now().isBefore(end)) {
        for (LabNode node : cluster.nodes()) {
          assertThat(mainstay.replicas().page(node, "/"))
              .contains("TOLERANCE")
              .doesNotContain("median WAL fsync");
        }
        Waiting.sleep(Duration.ofSeconds(3));
      }
      NewConnections.awaitOnly(mainstay, cluster.nodes());
    }
    assertThat(mainstay.etcd().at("/status/repairs/actions")).isEmpty();
  }

  private static void moveSlowLeader(boolean on) {
    mainstay.changeTopology("{actions: {moveSlowLeader: " + on + "}}");
  }
}
