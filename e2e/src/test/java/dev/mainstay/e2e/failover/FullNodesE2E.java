package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.PartialFailures;
import dev.mainstay.e2e.clients.HeldWatches;
import dev.mainstay.e2e.lab.HostileClients;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.TwelveRequests;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One machine leaks watches. Then every HAProxy is full, and so is its backlog. To the other nodes,
 * that looks like a firewall.
 */
@RequiresDocker
@Tag("whole")
class FullNodesE2E {
  private static final String NAME = "full";
  private static final int LIMIT = 100;
  private static final String FULL = "has its maximum of " + LIMIT + " client connections";
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Twice the time within which a node with a partial failure must be demoted. */
  private static final Duration FAULT = TwelveRequests.GRACE.multipliedBy(2);

  @AfterEach
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  /** Only where the API servers have another port do the other agents' probes meet HAProxy. */
  @ParameterizedTest(name = "API servers on {0}, HAProxy on {1}")
  @CsvSource({"7443, 6443", "6443, 9440"})
  void nothingMovesAndTheReportEndsWithTheLoad(int apiPort, int haproxyPort) throws Exception {
    // Given
    SharedCluster.remove();
    Mainstay mainstay = Mainstay.start(Mainstay.threeNodes(NAME).apiPort(apiPort));
    KubeadmCluster cluster = mainstay.cluster();
    var failures = new PartialFailures(mainstay);
    mainstay.awaitSettled(3, 1, LONG);
    // A standby can be filled only at its own address.
    mainstay.change(
        "{\"loadBalancer\":{\"maxConnections\":" + LIMIT + ",\"closeRedirectPort\":false}}");
    Waiting.until("the limit is rolled out", Duration.ofMinutes(8), PAUSE, mainstay::rolledOut);
    LabNode holder = mainstay.holder();
    String token = HeldWatches.token(cluster);
    assertLeakHarmsNobodyElse(mainstay, token);
    List<HeldWatches> watches = new ArrayList<>();
    List<HostileClients> waiting = new ArrayList<>();
    try {
      // The holder alone comes first, because only nodes with room can accuse it.
      for (List<LabNode> filled : List.of(List.of(holder), cluster.others(holder))) {
        // When
        for (LabNode node : filled) {
          spreadSources(cluster, node, haproxyPort);
          watches.add(new HeldWatches(node.address(), haproxyPort, token, 4 * LIMIT - 20));
          waiting.add(HostileClients.begin(node.address(), haproxyPort, 4 * LIMIT, PAUSE));
        }

        // Then
        for (Instant end = Instant.now().plus(FAULT); Instant.now().isBefore(end); ) {
          Waiting.sleep(PAUSE);
          assertThat(failures.demoted()).as("demoted nodes").isEmpty();
          assertThat(mainstay.kernelHolders(cluster.nodes())).containsExactly(holder.name());
        }
      }
      assertThat(watches).allMatch(open -> open.opened() > LIMIT && open.lost() == 0);
      assertThat(Conditions.find(failures.status(), "Available").path("reason").asText())
          .isEqualTo("ConnectionLimit");
      for (LabNode node : cluster.nodes()) {
        assertThat(mainstay.replicas().page(node, "/")).contains(holder.name() + " " + FULL);
        assertThat(failures.agentStatus(node).at("/connectionLoad/full").asBoolean())
            .as(node.name() + " is full")
            .isTrue();
        assertThat(cluster.exec(node, "nstat", "-asz", "TcpExtListenOverflows").orThrow("nstat"))
            .as("handshakes that a full backlog dropped on " + node.name())
            .containsPattern("Overflows +[1-9]");
      }
    } finally {
      // When
      waiting.forEach(HostileClients::close);
      watches.forEach(HeldWatches::close);
    }

    // Then
    var _ =
        mainstay.awaitEndpoint(
            "the endpoint is fault-tolerant again",
            LONG,
            e ->
                Conditions.status(e, "Available").equals("True")
                    && Conditions.status(e, "FaultTolerant").equals("True"));
    assertThat(mainstay.replicas().page(holder, "/")).doesNotContain(FULL);
    assertThat(mainstay.kernelHolders(cluster.nodes())).containsExactly(holder.name());
  }

  private static void assertLeakHarmsNobodyElse(Mainstay mainstay, String token)
      throws InterruptedException {
    KubeadmCluster cluster = mainstay.cluster();
    LabNode other = cluster.others(mainstay.holder()).getFirst();
    String url = "https://%s:%d/livez".formatted(mainstay.virtualIp(), Mainstay.PORT);
    try (var leak = new HeldWatches(mainstay.virtualIp(), Mainstay.PORT, token, 6 * LIMIT)) {
      assertThat(leak.opened()).isBetween(2 * LIMIT - 20, 3 * LIMIT);
      for (int i = 0; i < 10; i++) {
        cluster.exec(other, "curl", "-fsk", "-m", "5", url).orThrow("a request beside the leak");
      }
      var _ =
          mainstay.awaitEndpoint(
              "the status names the leaking address",
              LONG,
              e ->
                  Conditions.find(e, "Available")
                      .filter(c -> c.message().contains(cluster.subnet().address(1) + " has about"))
                      .isPresent());
      assertThat(leak.lost()).isZero();
    }
  }

  /**
   * Lets this machine's connections come from many addresses, so that they take the reserve too.
   */
  private static void spreadSources(KubeadmCluster cluster, LabNode node, int port) {
    String table =
        """
        table ip sources { chain input {
          type nat hook input priority 90
          ip saddr %s tcp dport %d snat to numgen inc mod 200 offset 0xc6336401
        }; }
        """
            .formatted(cluster.subnet().address(1), port);
    cluster.exec(node, "nft", table).orThrow("nft");
  }
}
