package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.Witnesses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The node that holds the virtual IP fails, and another node takes over the address. */
@RequiresDocker
class FailoverE2E {
  private Mainstay mainstay;
  private KubeadmCluster cluster;

  @BeforeEach
  void whole() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
  }

  @Test
  void resourceReportsOutageOfDeadHolder() {
    assertReportedOutageMatchesProbe();
  }

  @Test
  void resourceReportsOutageWhenLeaderDiesWithHolder() {
    bringLeaderTo(mainstay.holder());
    assertReportedOutageMatchesProbe();
  }

  @Test
  void addressMovesAndWatchesAreResetWithoutOperator() {
    try {
      // Given
      mainstay.replicas().stop();
      awaitOperators(0);

      // When, Then
      assertFailover();
    } finally {
      mainstay.replicas().start();
      awaitOperators(3);
    }

    // Then the status catches up. Until it does, the next test would kill the former holder.
    var _ =
        mainstay.awaitEndpoint(
            "the status names the new holder",
            LONG,
            e ->
                mainstay
                    .holderIn(e)
                    .map(List::of)
                    .filter(mainstay.kernelHolders(cluster.nodes())::equals)
                    .isPresent());
  }

  /**
   * Asserts that clients are served again, that exactly one other node has the address, and that
   * open watches were reset before client-go sent its own ping. The watches are quiet, because a
   * busy one may have a packet in flight, which causes a reset by itself. One of their two nodes
   * becomes the holder.
   */
  private void assertFailover() {
    LabNode holder = cluster.node(mainstay.kernelHolders(cluster.nodes()).getFirst());
    try (RealClients first = clientsOn(cluster.others(holder).getFirst());
        RealClients second = clientsOn(cluster.others(holder).getLast());
        OutageProbe probe = probe()) {
      List<Watch> watches =
          Stream.of(first, second)
              .flatMap(c -> Stream.of(Route.HOST, Route.POD).map(c::connect).map(c::quietWatch))
              .toList();
      second.awaitSteady();
      cluster
          .faults()
          .killNode(holder, () -> List.of(first, second).forEach(RealClients::faultBegan));
      boolean quiet = probe.awaitQuiet(Duration.ofSeconds(3), Duration.ofMinutes(1));

      OutageReport seen = probe.stop();
      System.out.println("node kill without operator: " + seen.summary());
      assertThat(quiet).as(seen.summary()).isTrue();
      assertThat(seen.failed()).isPositive();
      assertThat(mainstay.kernelHolders(cluster.others(holder))).hasSize(1);
      assertThat(first.awaitWorking(LONG) && second.awaitWorking(LONG))
          .as("all watches get events again")
          .isTrue();
      assertThat(watches.stream().map(Watch::ending))
          .as(
              "host and pod of each of %s",
              cluster.others(holder).stream().map(LabNode::name).toList())
          .containsOnly(Ending.RESET);
    } finally {
      bringBack(holder);
    }
  }

  /**
   * Kills the holder. Asserts that the resource reports the move from it to the node that has the
   * address, with the same outage as the probe measured, and that no two nodes had the address for
   * long.
   */
  private void assertReportedOutageMatchesProbe() {
    LabNode holder = mainstay.holder();
    long known = Failovers.total(mainstay.endpoint());
    AddressWatch addresses = AddressWatch.start(cluster, mainstay.virtualIp());
    OutageReport seen;
    try (var witnesses = new Witnesses(cluster, cluster.others(holder), mainstay.virtualIp());
        OutageProbe probe = probe()) {
      addresses.gone(holder, cluster.faults().killNode(holder));
      // We call kubectl only after the failover, because until then the nodes need the CPU.
      probe.awaitQuiet(Duration.ofSeconds(3), Duration.ofMinutes(1));
      seen = probe.stop();
      System.out.println("node kill: " + seen.summary());
      Failover told = mainstay.awaitFailover(known, LONG);
      System.out.printf(
          "on the resource: %d ms, %s to %s, %s%n",
          told.outageMillis(), told.from(), told.to(), told.cause());
      assertThat(told.from()).isEqualTo(holder.name());
      assertThat(told.to()).isNotEqualTo(holder.name());
      assertThat(told.cause()).isEqualTo("NodeSilent");
      assertThat(mainstay.kernelHolders(cluster.others(holder))).containsExactly(told.to());
      witnesses.assertOutage(
          told, seen::confirms, seen.summary() + ", lead " + seen.leadMillis() + " ms");
    } finally {
      cluster.faults().startNode(holder);
      addresses.begin(holder);
      cluster.awaitReady(holder);
    }
    whole();
    assertOneHolder(addresses.stop(), seen);
  }

  /** Asserts this for the whole time from before the kill until the node is back. */
  private static void assertOneHolder(AddressTimeline timeline, OutageReport seen) {
    System.out.println("  address: " + timeline.summary());
    assertThat(timeline.holders()).as(timeline.summary()).hasSize(1);
    assertThat(timeline.longestSharedMillis(Instant.EPOCH))
        .as("two holders; " + timeline.summary())
        .isLessThanOrEqualTo(
            Scene.ADVERTISEMENT_INTERVAL.multipliedBy(3).toMillis() + seen.maxLatenessMillis());
  }

  private RealClients clientsOn(LabNode node) {
    return RealClients.on(cluster, node, mainstay.virtualIp(), Mainstay.PORT, node);
  }

  private OutageProbe probe() {
    return OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT).start();
  }

  private void bringBack(LabNode node) {
    cluster.faults().startNode(node);
    cluster.awaitReady(node);
  }

  /**
   * Deletes the leading operator pod until the operator on this node leads. It may take some
   * rounds, because any replica can become the next leader.
   */
  private void bringLeaderTo(LabNode node) {
    for (int round = 0; round < 12; round++) {
      LabNode leader = mainstay.replicas().leader();
      if (leader.name().equals(node.name())) {
        return;
      }
      new Pods(cluster, "operator", leader).delete();
      awaitOperators(3);
    }
    assertThat(mainstay.replicas().leader().name()).isEqualTo(node.name());
  }

  private void awaitOperators(int replicas) {
    var _ =
        Waiting.untilSeen(
            replicas + " operator replicas are ready and no other is there",
            LONG,
            Duration.ofSeconds(1),
            this::operatorsReady,
            ready -> ready.equals("True ".repeat(replicas).strip()));
  }

  /**
   * Returns for each pod of the operator whether it is ready, in one line. Failed pods are left
   * out: while a kubelet does not know the labels of its node yet, it rejects many pods, and they
   * remain.
   */
  private String operatorsReady() {
    return cluster
        .kubectl(
            "get",
            "pods",
            "-n",
            Mainstay.NAMESPACE,
            "-l",
            "mainstay.dev/component=operator",
            "--field-selector",
            "status.phase!=Failed",
            "-o",
            "jsonpath={range .items[*]}{.status.conditions[?(@.type==\"Ready\")].status}"
                + "{\" \"}{end}")
        .orThrow("get the operator's pods");
  }
}
