package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Impairment;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.lab.HeldConnection;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Faults between dead and well. A direct connection to an API server is the control: what it
 * survives, a connection through the virtual IP must survive too.
 *
 * <p>The tests have an order, so that two of them use the minutes in which a false warning about
 * the returned node would build up.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BadDayE2E {
  private static final int IDLE_CONNECTIONS = 300;
  private static final int WATCHES = 6;

  /** Longer than the keepalive timer needs to end a connection to an API server. */
  private static final Duration TIMERS = Duration.ofSeconds(22);

  private static @Nullable Instant nodeReturned;

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private LabNode holder;
  private List<LabNode> standbys;

  @BeforeEach
  void whole() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    holder = mainstay.holder();
    standbys = cluster.others(holder);
  }

  @Test
  @Order(1)
  void packetLossEndsNoWatch() {
    assertWatchesSurvive(
        () -> {
          try (var _ = Impairment.packetLoss(cluster, 3)) {
            Waiting.sleep(Duration.ofMinutes(1));
          }
        });
  }

  @Test
  @Order(2)
  void statusIsUnknownWhileWritesAreTooSlowForALeader() {
    // Given
    mainstay.awaitSafe(LONG);
    long moves = Failovers.total(mainstay.endpoint());
    JsonNode history = mainstay.etcd().at("/status/history");
    Instant began = Instant.now();
    try {
      try (var _ = Impairment.slowWebhook(cluster, standbys.getFirst())) {
        assertWritesSucceed();

        // When
        cluster.faults().killNode(holder);

        // Then
        awaitWithdrawnStatus();
        assertThat(mainstay.etcd().at("/status/history")).containsAll(history);
        assertThat(mainstay.kernelHolders(standbys)).hasSize(1);
        assertWritesSucceed();
      }

      // When writes are fast again, then the new leader reports what has happened
      assertThat(mainstay.awaitFailover(moves, LONG).from()).isEqualTo(holder.name());
      mainstay.awaitTolerance(0, LONG);
      assertThat(mainstay.etcd().path("status").toString()).doesNotContain("NoOperatorLeads");
    } finally {
      sleepUntil(began.plus(Duration.ofMinutes(2))); // the node is off for about 100 s
      cluster.faults().startNode(holder);
      cluster.awaitReady(holder);
      nodeReturned = Instant.now();
    }
  }

  @Test
  @Order(3)
  void halfASecondOfSilenceEndsNoIdleConnection() throws IOException {
    List<HeldConnection> balanced = new ArrayList<>();
    List<HeldConnection> direct = new ArrayList<>();
    try {
      // Given: connections of different ages, so that some send a keepalive probe at any time
      for (int i = 0; i < IDLE_CONNECTIONS; i++) {
        balanced.add(idleConnection(mainstay.virtualIp()));
        direct.add(idleConnection(standbys.get(i % 2).address()));
      }
      for (int i = 0; i < IDLE_CONNECTIONS; i++) {
        balanced.get(i).exchange("/version");
        direct.get(i).exchange("/version");
        Waiting.sleep(Duration.ofMillis(60));
      }

      // When
      try (var _ = Impairment.silentPort(cluster, standbys, Duration.ofMillis(500))) {
        Waiting.sleep(TIMERS);
      }

      // Then
      assertThat(ended(direct)).as("ended direct connections").isZero();
      assertThat(ended(balanced)).as("ended connections through the virtual IP").isZero();
    } finally {
      balanced.forEach(HeldConnection::close);
      direct.forEach(HeldConnection::close);
    }
  }

  @Test
  @Order(4)
  void slowDisksEndNoWatchAndFailNoWrite() {
    assertWatchesSurvive(
        () -> {
          try (var _ = Impairment.slowDisks(cluster, Duration.ofMillis(200))) {
            for (int i = 0; i < 6; i++) {
              assertWritesSucceed();
              Waiting.sleep(Duration.ofSeconds(4));
            }
          }
        });
  }

  @Test
  @Order(5)
  void returnedNodeIsNotTakenForASlowNetwork() {
    // Given
    Instant returned = Objects.requireNonNull(nodeReturned, "run the whole class");

    // When: a warning needs three minutes to appear, and then stays for more than four
    sleepUntil(returned.plus(Duration.ofMinutes(4)));

    // Then
    JsonNode performance = Conditions.find(mainstay.etcd().path("status"), "PerformanceHealthy");
    assertThat(performance.path("reason").asText())
        .as("%s", performance)
        .isIn("Nominal", "LeaderChurn");
    assertThat(performance.path("message").asText()).doesNotContain("round trip");
  }

  /** Nothing gets a priority here that the chart does not give. */
  @Test
  @Order(6)
  void addressMovesOnceBetweenBusyNodes() {
    long moves = Failovers.total(mainstay.endpoint());
    try (Scene scene = Scene.lightlyProbed(probe -> probe.patient())) {
      // Given
      try (var _ = Impairment.busy(cluster, standbys)) {
        Waiting.sleep(Duration.ofSeconds(10));

        // When
        scene.powerOff(List.of(holder));
        scene.awaitServed("by a busy node");
        Waiting.sleep(Duration.ofSeconds(15));
      }
      scene.powerOn(List.of(holder));

      // Then
      var _ = scene.whole("power loss beside busy nodes");
      assertThat(scene.successiveHolders()).hasSize(2).startsWith(holder.name());
      assertThat(mainstay.awaitFailover(moves, LONG).from()).isEqualTo(holder.name());
      assertThat(Failovers.total(mainstay.endpoint())).isEqualTo(moves + 1);
    }
  }

  private void awaitWithdrawnStatus() {
    Duration limit = Duration.ofSeconds(100);
    var endpoint =
        mainstay.awaitEndpoint(
            "Ready is Unknown", limit, e -> Conditions.status(e, "Ready").equals("Unknown"));
    assertThat(endpoint.getStatus().conditions()).noneMatch(c -> c.status().equals("True"));
    mainstay.awaitEtcdState("Unknown", limit);
    JsonNode etcd = mainstay.etcd().path("status");
    assertThat(etcd.path("conditions"))
        .filteredOn(c -> c.path("status").asText().equals("True"))
        .extracting(c -> c.path("type").asText())
        .as("only the verdict on a past backup stays")
        .isSubsetOf("BackupRestorable");
    assertThat(etcd.path("summary").asText()).contains("webhook", "127.0.0.1:9430");
    assertThat(etcd.at("/disruption/nodes")).isEmpty();
    assertThat(etcd.findValuesAsText("safeToDisrupt")).containsOnly("false");
    assertThat(mainstay.tables()).doesNotContain("3/3");
  }

  private void assertWatchesSurvive(Runnable fault) {
    LabNode node = standbys.getFirst();
    try (var clients = RealClients.on(cluster, node, mainstay.virtualIp(), Mainstay.PORT, node)) {
      // Given
      List<Watch> balanced = new ArrayList<>();
      List<Watch> direct = new ArrayList<>();
      for (int i = 0; i < WATCHES; i++) {
        balanced.add(clients.quietWatch(clients.connect(Route.HOST)));
        String server = cluster.others(node).get(i % 2).address();
        direct.add(clients.quietWatch(clients.connect(Route.HOST, server)));
      }
      clients.awaitSteady();

      // When
      fault.run();

      // Then. The watched object changes only now, because the watches had to be quiet.
      clients.faultBegan();
      assertThat(clients.awaitWorking(LONG)).as("all watches get events").isTrue();
      assertThat(direct.stream().map(Watch::ending)).as("direct").containsOnly(Ending.NONE);
      assertThat(mainstay.kernelHolders(cluster.nodes())).containsExactly(holder.name());
      assertThat(balanced.stream().map(Watch::ending))
          .as("through the virtual IP")
          .containsOnly(Ending.NONE);
    }
  }

  private void assertWritesSucceed() {
    for (String server : List.of(standbys.getLast().address(), mainstay.virtualIp())) {
      cluster
          .exec(
              standbys.getFirst(),
              "kubectl",
              "--server=https://" + server + ":" + Mainstay.PORT,
              "--namespace=" + Mainstay.NAMESPACE,
              "create",
              "configmap",
              "write-" + UUID.randomUUID())
          .orThrow("a write through " + server);
    }
  }

  private static HeldConnection idleConnection(String address) throws IOException {
    var connection = HeldConnection.open(address, Mainstay.PORT, Duration.ofSeconds(10));
    connection.exchange("/version");
    return connection;
  }

  private static int ended(List<HeldConnection> connections) {
    int ended = 0;
    for (HeldConnection connection : connections) {
      try {
        connection.exchange("/version");
      } catch (IOException e) {
        ended++;
      }
    }
    return ended;
  }

  private static void sleepUntil(Instant time) {
    Duration left = Duration.between(Instant.now(), time);
    Waiting.sleep(left.isNegative() ? Duration.ZERO : left);
  }
}
