package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.HeldWatches;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.kubevip.KubeVipE2E;
import dev.mainstay.e2e.kubevip.ProviderChangeE2E;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Quiet clients after a move. Their worker drops INVALID packets, and kube-proxy uses nftables.
 * {@code FailoverE2E} has a single failover with kube-proxy in iptables mode.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WakeUpE2E {
  private static final String NAME = "wake-up";
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int MANY = 5000;

  private static Mainstay mainstay;
  private static KubeadmCluster cluster;
  private static LabNode worker;

  private LabNode holder;
  private List<LabNode> backups;

  @BeforeAll
  static void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).workers(1).start();
    worker = cluster.nodes().getLast();
    String nftables =
        """
        kubectl -n kube-system get configmap kube-proxy -o yaml |
          sed -E 's/^( +mode:) .*/\\1 nftables/' | kubectl replace -f -
        kubectl -n kube-system delete pod -l k8s-app=kube-proxy
        """;
    cluster.exec(cluster.liveControlPlaneNode(), "bash", "-ec", nftables).orThrow("kube-proxy");
    String firewall =
        """
        add table inet firewall
        add chain inet firewall in { type filter hook input priority 0; }
        add chain inet firewall pass { type filter hook forward priority 0; }
        add rule inet firewall in ct state invalid drop
        add rule inet firewall pass ct state invalid drop
        """;
    cluster.exec(worker, "nft", firewall).orThrow("the worker's firewall");
    mainstay = Mainstay.install(cluster);
    mainstay.applySamples();
    Waiting.until(
        "kube-proxy uses nftables",
        LONG,
        POLL,
        () -> cluster.exec(worker, "nft", "list", "table", "ip", "kube-proxy").exitCode() == 0);
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @BeforeEach
  void settle() {
    mainstay.awaitSettled(3, 1, LONG);
    SharedCluster.awaitTrueHolder(mainstay);
    holder = mainstay.holder();
    backups = cluster.others(holder).stream().filter(LabNode::controlPlane).toList();
  }

  @Test
  @Order(1)
  void secondFailoverWithinFiveSecondsWakesTheClientsAgain() {
    long known = Failovers.total(mainstay.endpoint());
    try (RealClients clients = clients()) {
      // Given
      List<Watch> watches = quietWatches(clients);
      cluster.faults().cutNetwork(holder);
      Waiting.sleep(Duration.ofSeconds(3));
      LabNode second = cluster.node(mainstay.kernelHolders(backups).getFirst());

      // When: its etcd member is still needed, so only the address has to leave
      cluster.faults().killProcess(second, "^keepalived", "TERM");
      clients.faultBegan();

      // Then: client-go would send its ping 30 s after it has reconnected
      assertThat(clients.awaitWorking(Duration.ofSeconds(20))).isTrue();
      assertThat(watches).map(Watch::ending).containsOnly(Ending.RESET);
    } finally {
      cluster.faults().restoreNetwork(holder);
    }
    var _ = mainstay.awaitFailover(known + 1, LONG);
    assertThat(mainstay.endpoint().getStatus().failover().history())
        .filteredOn(move -> holder.name().equals(move.from()))
        .first()
        .satisfies(move -> assertThat(move.wokenClients()).isGreaterThanOrEqualTo(2));
    assertThat(cluster.kubectl("get", "events", "-A").orThrow("Events"))
        .containsPattern("reset of \\d+ stale connections attempted");
  }

  @Test
  @Order(2)
  void fiveThousandWatchesAreWokenAndTheAgentsKeepRunning() throws InterruptedException {
    long known = Failovers.total(mainstay.endpoint());
    String token = HeldWatches.token(cluster);
    List<List<Integer>> agents = agents();
    try (var watches = new HeldWatches(mainstay.virtualIp(), Mainstay.PORT, token, MANY)) {
      // Given
      assertThat(watches.opened()).isEqualTo(MANY);
      Waiting.sleep(Duration.ofSeconds(3));

      // When
      Instant cut = cluster.faults().cutNetwork(holder);

      // Then: these clients never send anything by themselves
      Waiting.until("all watches have ended", LONG, POLL, () -> watches.lost() == MANY);
      System.out.printf(
          "%d watches were reset %d ms after the fault%n",
          MANY, Duration.between(cut, Instant.now()).toMillis());
      Failover move = mainstay.awaitFailover(known, LONG);
      System.out.println("reported: " + move);
      assertThat(agents()).isEqualTo(agents);
    } finally {
      cluster.faults().restoreNetwork(holder);
    }
  }

  @Test
  @Order(3)
  void changeToKubeVipAndItsFailoverWakeTheClients() {
    // Given
    KubeVipE2E.loadImage(cluster);
    try (RealClients clients = clients()) {
      List<Watch> watches = quietWatches(clients);

      // When
      ProviderChangeE2E.change(mainstay, "KubeVip");
      clients.faultBegan();

      // Then: kube-vip may take the address on the same node
      assertThat(clients.awaitWorking(LONG)).isTrue();
      boolean moved = !mainstay.kernelHolders(backups).isEmpty();
      System.out.println("the change of the provider has moved the address: " + moved);
      assertThat(watches).map(Watch::ending).containsOnly(moved ? Ending.RESET : Ending.NONE);
    }

    // Given
    settle();
    try (RealClients clients = clients()) {
      List<Watch> watches = quietWatches(clients);

      // When
      cluster.faults().killNode(holder, clients::faultBegan);

      // Then
      assertThat(clients.awaitWorking(LONG)).isTrue();
      assertThat(watches).map(Watch::ending).containsOnly(Ending.RESET);
    }
  }

  private RealClients clients() {
    return RealClients.on(cluster, worker, mainstay.virtualIp(), Mainstay.PORT, backups.getLast());
  }

  private static List<Watch> quietWatches(RealClients clients) {
    List<Watch> watches =
        Stream.of(Route.HOST, Route.POD).map(clients::connect).map(clients::quietWatch).toList();
    clients.awaitSteady();
    return watches;
  }

  private static List<List<Integer>> agents() {
    return cluster.controlPlaneNodes().stream()
        .map(node -> cluster.faults().processes(node, "AgentMain"))
        .toList();
  }
}
