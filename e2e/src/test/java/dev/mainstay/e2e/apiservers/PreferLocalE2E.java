package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** With the algorithm PreferLocal, the holder uses its own API server while that can serve. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PreferLocalE2E {
  private static final String API_SERVER = "^kube-apiserver ";
  private static final Duration POLL = Duration.ofSeconds(1);

  /** Enough to reach both load balancers of the holder. */
  private static final int CONNECTIONS = 8;

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private LabNode holder;
  private LabNode bystander;

  @BeforeEach
  void preferLocal() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    mainstay.change("{\"loadBalancer\":{\"algorithm\":\"PreferLocal\"}}");
    Waiting.until("PreferLocal is rolled out", LONG.plus(LONG), POLL, mainstay::rolledOut);
    holder = mainstay.holder();
    bystander = cluster.others(holder).getFirst();
  }

  /** Other tests expect the default algorithm, and no drain guard. */
  @AfterAll
  static void remove() {
    SharedCluster.remove();
  }

  @Test
  @Order(1)
  void clientsLeaveAFrozenLocalServerAndAreNotCutWhenItReturns() {
    // Given
    awaitOnlyUsed(holder);
    awaitFaultTolerantWith(3);
    try (RealClients clients =
        RealClients.on(cluster, bystander, mainstay.virtualIp(), Mainstay.PORT, bystander)) {
      List<String> elsewhere;

      // When
      cluster.faults().killProcess(holder, API_SERVER, "STOP");
      try {
        awaitFaultTolerantWith(2);
        awaitUsed("only other nodes", used -> !used.contains(apiServer(holder)));
        var _ = clients.busyWatch(clients.connect(Route.HOST));
        elsewhere = clients.localAddresses();
      } finally {
        cluster.faults().killProcess(holder, API_SERVER, "CONT");
      }

      // Then
      awaitFaultTolerantWith(3);
      awaitOnlyUsed(holder);
      assertThat(clients.awaitWorking(LONG)).isTrue();
      assertThat(clients.localAddresses()).hasSize(1).isEqualTo(elsewhere);
    }
  }

  @Test
  @Order(2)
  void guardedDrainOfTheHolderMovesClientsToTheNextHoldersServer() {
    // Given
    var guard = new DrainGuard(mainstay);
    guard.turnOn();

    // When
    try (Drain drain = Drain.start(cluster, holder)) {
      var _ = drain.await(LONG);
    }

    // Then
    List<String> holders = mainstay.kernelHolders(cluster.nodes());
    assertThat(holders).hasSize(1).doesNotContain(holder.name());
    assertThat(used()).doesNotContain(apiServer(holder));
    guard.awaitPermit(holder);
    awaitOnlyUsed(cluster.node(holders.getFirst()));
    awaitFaultTolerantWith(3);
  }

  private void awaitFaultTolerantWith(int servers) {
    String answer = servers + " of 3 API servers answer";
    var _ =
        mainstay.awaitEndpoint(
            "FaultTolerant is True, and " + answer,
            LONG,
            e ->
                (servers + "/3").equals(e.getStatus().backends())
                    && Conditions.find(e, "FaultTolerant")
                        .filter(c -> c.status().equals("True") && c.message().contains(answer))
                        .isPresent());
  }

  private void awaitOnlyUsed(LabNode node) {
    awaitUsed("only " + node.name(), Set.of(apiServer(node))::equals);
  }

  private void awaitUsed(String what, Predicate<Set<String>> reached) {
    var _ = Waiting.untilSeen("new connections reach " + what, LONG, POLL, this::used, reached);
  }

  private static String apiServer(LabNode node) {
    return node.address() + ":" + Mainstay.PORT;
  }

  /** The API servers that answer new connections to the virtual IP. */
  private Set<String> used() {
    String request =
        "cd /etc/kubernetes/pki && curl -fsS -m 5 --cacert ca.crt --cert $0.crt --key $0.key $1";
    String url = "https://%s:%d/api".formatted(mainstay.virtualIp(), Mainstay.PORT);
    Set<String> servers = new HashSet<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      servers.add(
          cluster
              .exec(bystander, "sh", "-c", request, "apiserver-kubelet-client", url)
              .json("GET " + url)
              .at("/serverAddressByClientCIDRs/0/serverAddress")
              .asText());
    }
    return servers;
  }
}
