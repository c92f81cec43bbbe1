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

/** Every HAProxy is full, and so is its backlog. To the other nodes, that looks like a firewall. */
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
    mainstay.change("{\"loadBalancer\":{\"maxConnections\":" + LIMIT + "}}");
    Waiting.until("the limit is rolled out", Duration.ofMinutes(8), PAUSE, mainstay::rolledOut);
    LabNode holder = mainstay.holder();
    String token = HeldWatches.token(cluster);
    List<HeldWatches> watches = new ArrayList<>();
    List<HostileClients> waiting = new ArrayList<>();
    try {
      // The holder alone comes first, because only nodes with room can accuse it.
      for (List<LabNode> filled : List.of(List.of(holder), cluster.others(holder))) {
        // When
        for (LabNode node : filled) {
          watches.add(new HeldWatches(node.address(), haproxyPort, token, 2 * LIMIT));
          waiting.add(HostileClients.begin(node.address(), haproxyPort, 2 * LIMIT, PAUSE));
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
}
