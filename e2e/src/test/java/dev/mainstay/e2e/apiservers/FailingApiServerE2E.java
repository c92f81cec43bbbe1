package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StaticPods;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Which faults end the open connections to an API server, and which do not. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailingApiServerE2E {
  /** Longer than the health check and the agent need together to end connections. */
  private static final Duration VERDICT = Duration.ofSeconds(20);

  private static final Duration POLL = Duration.ofMillis(200);

  private Mainstay mainstay;
  private KubeadmCluster cluster;

  /** Has the clients. It does not have the address, and no fault hits its API server alone. */
  private LabNode bystander;

  private LabNode victim;

  @BeforeEach
  void settle() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    bystander = cluster.others(mainstay.holder()).getFirst();
    victim = cluster.others(mainstay.holder()).getLast();
  }

  /** The last tests change flags of the control plane. */
  @AfterAll
  static void remove() {
    SharedCluster.remove();
  }

  @Test
  @Order(1)
  void oneSecondOfPacketLossEndsNothing() {
    assertNothingEnds(
        () -> {
          for (int i = 0; i < 8; i++) {
            cluster.faults().losePackets(victim, Duration.ofSeconds(1));
            Waiting.sleep(Duration.ofMillis(3070)); // meets the probes at another moment each time
          }
        });
  }

  @Test
  @Order(2)
  void electionAndReturnOfALostQuorumEndNothing() {
    assertNothingEnds(
        () -> {
          elect();
          List<LabNode> majority = cluster.others(bystander);
          majority.forEach(node -> cluster.faults().killProcess(node, "^etcd ", "STOP"));
          Waiting.sleep(VERDICT);
          majority.forEach(node -> cluster.faults().killProcess(node, "^etcd ", "CONT"));
          Waiting.sleep(VERDICT);
        });
  }

  @Test
  @Order(3)
  void serverWithoutItsEtcdMemberLosesItsConnectionsAndTheOthersKeepTheirs() {
    try (RealClients clients = watchEachServer()) {
      // Given
      List<String> before = clients.localAddresses();

      // When
      cluster.faults().stopEtcd(victim);
      clients.faultBegan();

      // Then: the kubelet would restart the API server only after 80 s
      List<Integer> server = cluster.faults().processes(victim, "^kube-apiserver ");
      assertThat(clients.awaitWorking(LONG)).isTrue();
      assertThat(cluster.faults().processes(victim, "^kube-apiserver ")).isEqualTo(server);
      assertThat(clients.localAddresses().stream().filter(before::contains))
          .hasSize(before.size() - 1);
      assertThat(agentLogs())
          .as("the early signal")
          .contains("of " + victim.name() + " has lost its etcd member");
    } finally {
      cluster.faults().restartWithEtcd(victim);
    }
  }

  @Test
  @Order(4)
  void serverThatShutsDownGracefullyKeepsItsConnections() {
    // Given
    StaticPods.addFlags(cluster, victim, "kube-apiserver", "--shutdown-delay-duration=30s");
    settle();

    // When, Then
    assertNothingEnds(
        () -> {
          cluster.faults().killProcess(victim, "^kube-apiserver ", "TERM");
          Waiting.sleep(VERDICT);
          assertThat(mainstay.endpoint().getStatus().backends()).isEqualTo("2/3");
        });
    Waiting.until("the API server is back", LONG, POLL, () -> StaticPods.isReady(cluster, victim));
  }

  @Test
  @Order(5)
  void electionWithATimeoutOfFiveSecondsEndsNothing() {
    // Given
    for (LabNode node : cluster.controlPlaneNodes()) {
      StaticPods.addFlags(
          cluster, node, "etcd", "--election-timeout=5000", "--heartbeat-interval=500");
    }
    settle();

    // When, Then
    assertNothingEnds(
        () -> {
          elect();
          elect();
        });
  }

  @Test
  @Order(6)
  void serverThatUsesOtherMembersTooKeepsItsConnections() {
    // Given: a repeated flag adds to the list
    StaticPods.addFlags(
        cluster,
        victim,
        "kube-apiserver",
        "--etcd-servers=https://" + bystander.address() + ":2379");
    mainstay.awaitSettled(3, 1, LONG);
    new EtcdLeader(cluster).moveTo(bystander);

    // When, Then
    assertNothingEnds(
        () -> {
          cluster.faults().stopEtcd(victim);
          Waiting.sleep(VERDICT);
        });
  }

  /** Read on the nodes, because the victim's API server cannot serve logs. */
  private String agentLogs() {
    return String.join(
        "\n",
        Parallel.map(
            cluster.nodes(),
            node ->
                cluster
                    .exec(node, "sh", "-c", "cat /var/log/pods/mainstay-system_*/agent/*.log")
                    .orThrow("the agent's log")));
  }

  /** Freezes etcd's leader until the others have elected a new one. */
  private void elect() {
    new EtcdLeader(cluster).moveTo(victim);
    cluster.faults().killProcess(victim, "^etcd ", "STOP");
    try {
      String led = "curl -s -m 1 127.0.0.1:2381/metrics | grep -q '^etcd_server_is_leader 1'";
      Waiting.until(
          "etcd has another leader",
          LONG,
          POLL,
          () ->
              cluster.others(victim).stream()
                  .anyMatch(n -> cluster.exec(n, "sh", "-c", led).exitCode() == 0));
    } finally {
      cluster.faults().killProcess(victim, "^etcd ", "CONT");
    }
    Waiting.sleep(VERDICT.dividedBy(2));
  }

  /** Compares connections and not watches, because an API server may end a watch by itself. */
  private void assertNothingEnds(Runnable fault) {
    try (RealClients clients = watchEachServer()) {
      List<String> before = clients.localAddresses();

      fault.run();

      assertThat(clients.localAddresses()).hasSize(3).isEqualTo(before);
    }
  }

  private RealClients watchEachServer() {
    RealClients clients =
        RealClients.on(cluster, bystander, mainstay.virtualIp(), Mainstay.PORT, bystander);
    for (LabNode server : cluster.controlPlaneNodes()) {
      var _ = clients.busyWatch(clients.connect(Route.HOST, server));
    }
    clients.awaitSteady();
    return clients;
  }
}
