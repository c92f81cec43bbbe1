package dev.mainstay.e2e.etcd;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.etcd.external.ExternalTopology;
import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of etcd's members, and how the resource and the operator's pages report them. */
@RequiresDocker
@Tag("whole")
class EtcdFaultsE2E {
  private static final String ETCD = "^etcd ";

  /** Of the connections that the peer has opened, the two streams have sent most segments. */
  private static final String STALL_ONE_STREAM =
      """
      port=$(ss -HOtni state established "sport = :2380 and dst $PEER" |
        sed -E "s/.*$PEER.?:([0-9]+).*data_segs_out:([0-9]+).*/\\2 \\1/" | sort -n | awk 'END {print $2}')
      nft "add table inet lab_stall
        add chain inet lab_stall out { type filter hook postrouting priority raw; }
        add rule inet lab_stall out tcp sport 2380 tcp dport $port meta length > 60 drop"
      """;

  private Mainstay mainstay;
  private KubeadmCluster cluster;

  @BeforeEach
  void whole() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
  }

  @AfterEach
  void healthyAgain() {
    SharedCluster.awaitAllMembers(mainstay);
  }

  @Test
  void frozenFollowerReducesTolerance() {
    assertFrozenMemberIsReported(follower());
  }

  @Test
  void frozenLeaderIsReplaced() {
    LabNode leader = mainstay.etcdLeader();
    assertFrozenMemberIsReported(leader);
    assertThat(mainstay.etcd().at("/status/leader/node").asText()).isNotEqualTo(leader.name());
  }

  private void assertFrozenMemberIsReported(LabNode victim) {
    cluster.faults().killProcess(victim, ETCD, "STOP");
    try {
      // When
      System.out.println("lost member shown after " + mainstay.awaitTolerance(0, LONG));

      // Then
      assertThat(cluster.liveControlPlaneNode()).as("the node that tests ask").isNotEqualTo(victim);
      JsonNode status = mainstay.etcd().path("status");
      assertThat(status.path("quorumText").asText()).isEqualTo("2/3");
      cluster
          .others(victim)
          .forEach(n -> assertThat(member(status, n).path("safeToDisrupt").asBoolean()).isFalse());
      assertThat(Conditions.find(status, "DisruptionAllowed").path("status").asText())
          .isIn("False", "Unknown");
      // An election, or a replica that loses its API server, begins the 30 s again.
      mainstay.awaitEtcd(
          "only the node of the frozen member is safe",
          LONG,
          s ->
              member(s, victim).path("safeToDisrupt").asBoolean()
                  && s.at("/disruption/nodes").size() == 1
                  && ExternalTopology.says(s, "DisruptionAllowed", "False", "ToleranceExhausted"));
    } finally {
      // Ignore errors: the kubelet may have restarted etcd.
      cluster.exec(victim, "sh", "-c", "pkill -CONT -f '" + ETCD + "'; true");
    }
  }

  @Test
  void isolatedFollowerDoesNotClaimQuorum() {
    assertIsolatedNodeClaimsNoQuorum(follower());
  }

  @Test
  void isolatedLeaderDoesNotClaimQuorum() {
    assertIsolatedNodeClaimsNoQuorum(mainstay.etcdLeader());
  }

  /** The operator on the isolated node must not report the old state any more. */
  private void assertIsolatedNodeClaimsNoQuorum(LabNode victim) {
    cluster.faults().cutNetwork(victim);
    try {
      // When
      mainstay.awaitTolerance(0, LONG);
      mainstay
          .replicas()
          .awaitStatus(
              victim,
              "no quorum that it knows of",
              LONG,
              p -> Set.of("False", "Unknown").contains(quorum(p)));

      // Then
      assertThat(mainstay.replicas().page(victim, "/metrics"))
          .doesNotContain("mainstay_etcd_state{state=\"Healthy\",topology=\"main\"} 1.0");
      assertThat(mainstay.etcd().at("/status/quorumText").asText()).isEqualTo("2/3");
    } finally {
      cluster.faults().restoreNetwork(victim);
    }
  }

  /** How long TCP waits after a partition is chance, so a rule keeps one connection waiting. */
  @Test
  void returnedFollowerCountsOnlyWhenAllItsConnectionsWork() {
    // Given
    LabNode leader = mainstay.etcdLeader();
    LabNode away = cluster.others(leader).getFirst();
    LabNode other = cluster.others(leader).getLast();
    var manual = new Guide(cluster);
    var _ = manual.run("PEER=" + away.address() + "\n" + STALL_ONE_STREAM, other);
    cluster.faults().cutNetwork(away);
    try {
      mainstay.awaitTolerance(0, LONG);
      Waiting.sleep(Duration.ofSeconds(10));

      // When
      cluster.faults().restoreNetwork(away);

      // Then
      mainstay.awaitEtcd("all participate", LONG, s -> s.path("quorumText").asText().equals("3/3"));
      for (int i = 0; i < 25; i++) {
        assertThat(mainstay.etcd().at("/status/quorum/faultToleranceNow").asInt()).isZero();
        Waiting.sleep(Duration.ofSeconds(1));
      }

      // When
      for (LabNode node : List.of(away, other)) {
        var _ = manual.run(manual.block("End etcd's peer connections"), node);
      }

      // Then
      System.out.println("links confirmed after " + mainstay.awaitTolerance(1, LONG));
    } finally {
      cluster.exec(other, "nft", "delete table inet lab_stall");
      cluster.faults().mendAll();
    }
  }

  /** A learner does not vote. A voter counts at once, even if it never starts. */
  @Test
  void onlyUnstartedVoterReducesTolerance() {
    LabNode any = mainstay.etcdLeader();
    String peer = "https://" + cluster.subnet().address(60) + ":2380";

    Etcdctl.run(cluster, any, "member", "add", "ghost", "--learner", "--peer-urls=" + peer)
        .orThrow("member add --learner");
    try {
      mainstay.awaitEtcd("one learner", LONG, s -> s.at("/quorum/learners").asInt() == 1);
      assertThat(mainstay.etcd().at("/status/quorum/faultToleranceNow").asInt()).isEqualTo(1);
    } finally {
      removeGhost(any);
    }

    Etcdctl.run(cluster, any, "member", "add", "ghost", "--peer-urls=" + peer)
        .orThrow("member add");
    try {
      mainstay.awaitEtcd(
          "four voters and no tolerance",
          LONG,
          s ->
              s.at("/quorum/votingMembers").asInt() == 4
                  && s.at("/quorum/faultToleranceNow").asInt() == 0);
      assertThat(
              Conditions.find(mainstay.etcd().path("status"), "MembersHealthy")
                  .path("reason")
                  .asText())
          .isEqualTo("MemberUnstarted");
    } finally {
      removeGhost(any);
    }
  }

  private void removeGhost(LabNode any) {
    String id =
        Etcdctl.run(cluster, any, "member", "list")
            .orThrow("member list")
            .lines()
            .filter(l -> l.contains(":2380") && (l.contains("ghost") || l.contains("unstarted")))
            .map(l -> l.split(",", 2)[0].strip())
            .findFirst()
            .orElseThrow();
    Etcdctl.run(cluster, any, "member", "remove", id).orThrow("member remove");
    mainstay.awaitEtcd("three voters", LONG, s -> s.at("/quorum/votingMembers").asInt() == 3);
  }

  /** The API is down during this time. Afterwards the resource has it in its history. */
  @Test
  void historyContainsLossOfAllMembers() {
    // When
    List<LabNode> nodes = cluster.nodes();
    // We kill them repeatedly, because the kubelets restart them at once.
    var _ =
        Waiting.untilSeen(
            "a page says QuorumLost",
            LONG,
            Duration.ofMillis(500),
            () -> {
              nodes.forEach(
                  n -> cluster.exec(n, "sh", "-c", "pkill -KILL -f '" + ETCD + "'; true"));
              return mainstay.replicas().status(nodes.getFirst());
            },
            p -> p.at("/etcd/status/state").asText().equals("QuorumLost"));
    assertThat(mainstay.replicas().page(nodes.getFirst(), "/"))
        .contains("VIRTUAL IP " + mainstay.virtualIp(), "QuorumLost");

    // Then
    mainstay.awaitTolerance(1, LONG);
    mainstay.awaitEtcd(
        "the history has it",
        LONG,
        s -> {
          for (JsonNode entry : s.path("history")) {
            if (entry.toString().contains("QuorumLost")) {
              return true;
            }
          }
          return false;
        });
  }

  private LabNode follower() {
    return cluster.others(mainstay.etcdLeader()).getFirst();
  }

  private static JsonNode member(JsonNode status, LabNode node) {
    for (JsonNode member : status.path("members")) {
      if (member.path("node").asText().equals(node.name())) {
        return member;
      }
    }
    throw new AssertionError("no member on " + node.name() + ": " + status);
  }

  private static String quorum(JsonNode page) {
    return Conditions.find(page.at("/etcd/status"), "QuorumAvailable").path("status").asText();
  }
}
