package dev.mainstay.e2e.etcd;

import static dev.mainstay.e2e.etcd.external.ExternalTopology.message;
import static dev.mainstay.e2e.etcd.external.ExternalTopology.says;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StaticPods;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Which nodes of a stacked etcd are called safe, on the resource and by every replica. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EtcdSafetyE2E {
  /** Less than the time after which etcd itself notices dropped packets. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private static final String ANSWER = "DisruptionAllowed";

  private Mainstay mainstay;
  private KubeadmCluster cluster;

  @BeforeEach
  void safe() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    mainstay.awaitSafe(SharedCluster.LONG);
  }

  @AfterAll
  static void removeChangedCluster() {
    SharedCluster.remove();
  }

  @Test
  @Order(1)
  void leaderIsNeededWhileFollowersCannotReachEachOther() {
    assertBrokenLinkIsNamed();
  }

  @Test
  @Order(2)
  void onlyCordonedNodeIsSafeUnlessAllAreCordoned() {
    LabNode drained = cluster.others(mainstay.holder()).getFirst();
    try {
      // When
      cluster.kubectl("cordon", drained.name()).orThrow("cordon");

      // Then
      JsonNode status = await("the cordon counts", s -> says(s, ANSWER, "False", "NodeCordoned"));
      assertThat(safeNodes(status)).containsExactly(drained.name());
      cluster.nodes().forEach(node -> cluster.kubectl("cordon", node.name()).orThrow("cordon"));
      await("cordons are ignored", s -> says(s, ANSWER, "False", "Settling"));
      mainstay.awaitSafe(LIMIT);
    } finally {
      cluster.nodes().forEach(node -> cluster.kubectl("uncordon", node.name()).orThrow("uncordon"));
    }
  }

  /** It is the last test, because it leaves etcd changed. */
  @Test
  @Order(3)
  void replicasShareMetricsThatTheClientPortLacks() {
    // Given
    for (LabNode node : cluster.nodes()) {
      StaticPods.addFlags(
          cluster, node, "etcd", "--listen-client-http-urls=https://127.0.0.1:2382");
    }
    awaitSafeAgainAfterRestartOn(cluster.nodes().getLast());
    LabNode any = cluster.nodes().getFirst();
    String curl =
        "cd /etc/kubernetes/pki/etcd; curl -sf -m 3 --cacert ca.crt --cert healthcheck-client.crt"
            + " --key healthcheck-client.key https://127.0.0.1:%d/metrics | grep -c ^etcd_server_id";
    assertThat(cluster.exec(any, "sh", "-c", curl.formatted(2382)).exitCode()).isZero();
    assertThat(cluster.exec(any, "sh", "-c", curl.formatted(2379)).exitCode()).isNotZero();

    // When, Then
    assertBrokenLinkIsNamed();
  }

  /** The unsafe time may be over already: an API server can need a minute to find etcd again. */
  private void awaitSafeAgainAfterRestartOn(LabNode node) {
    String age = cluster.exec(node, "ps", "-C", "etcd", "-o", "etimes=").orThrow("ps");
    Instant restarted = Instant.now().minusSeconds(Long.parseLong(age.strip()));
    mainstay.awaitEtcd(
        "the nodes have become safe after " + restarted,
        SharedCluster.LONG,
        s ->
            s.at("/disruption/allowed").asBoolean()
                && Instant.parse(Conditions.find(s, ANSWER).path("lastTransitionTime").asText())
                    .isAfter(restarted));
  }

  private void assertBrokenLinkIsNamed() {
    // Given
    LabNode leader = mainstay.etcdLeader();
    List<LabNode> followers = cluster.others(leader);
    List<String> names = followers.stream().map(LabNode::name).sorted().toList();

    // When
    Instant blocked = cluster.faults().blockEtcdPeers(followers.getFirst(), followers.getLast());
    try {
      JsonNode status = await("the link is broken", s -> says(s, ANSWER, "False", "LinkBroken"));
      System.out.println("broken link shown after " + Duration.between(blocked, Instant.now()));

      // Then
      assertThat(message(status, ANSWER))
          .contains(String.join(" and ", names) + " cannot reach each other");
      assertThat(safeNodes(status)).isEqualTo(names);
      assertThat(status.at("/quorum/faultToleranceNow").asInt(-1)).isZero();
      assertThat(Instant.parse(status.at("/disruption/validUntil").asText())).isAfter(blocked);
      for (LabNode node : cluster.nodes()) {
        mainstay
            .replicas()
            .awaitStatus(
                node,
                "that the link is broken",
                LIMIT,
                page -> says(page.at("/etcd/status"), ANSWER, "False", "LinkBroken"));
        assertThat(mainstay.replicas().page(node, "/metrics"))
            .contains("mainstay_etcd_disruption_allowed{topology=\"main\"} 0.0");
      }
      mainstay.awaitEtcdState("AtRisk", LIMIT);
    } finally {
      cluster.faults().heal(followers.getFirst());
    }
    await("the link works", s -> says(s, ANSWER, "False", "Settling"));
    mainstay.awaitSafe(LIMIT);
  }

  private JsonNode await(String what, Predicate<JsonNode> reached) {
    return Waiting.untilSeen(
        what, LIMIT, Duration.ofMillis(500), () -> mainstay.etcd().path("status"), reached);
  }

  private static List<String> safeNodes(JsonNode status) {
    return status.at("/disruption/nodes").valueStream().map(JsonNode::asText).toList();
  }
}
