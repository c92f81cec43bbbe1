package dev.mainstay.e2e.rollout;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NodeRotation;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.clients.OpenConnections;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The steps and checks that the tests of {@link MembershipE2E} share. */
record MembershipSteps(KubeadmCluster cluster, Mainstay mainstay) {
  static final Duration POLL = Duration.ofSeconds(1);

  /** Several times what a step needs. The tests print the real times. */
  static final Duration SOON = Duration.ofSeconds(150);

  void assertJoinsDisturbNobody(int joins) {
    // Given
    List<LabNode> old = cluster.nodes();
    List<String> pods = podUids(old);
    NodeRotation rotation = rotation();
    try (var connections = new OpenConnections(mainstay.virtualIp(), Mainstay.PORT)) {
      // When
      List<LabNode> fresh = Stream.generate(rotation::join).limit(joins).toList();

      // Then
      assertStandbys(rotation, fresh);
      awaitSettled();
      assertThat(podUids(old))
          .as("pods of the other nodes")
          .hasSize(3 * old.size())
          .isEqualTo(pods);
      assertThat(connections.ended()).as("connections that ended").isZero();
    }
  }

  void assertStandbys(NodeRotation rotation, List<LabNode> fresh) {
    List<Duration> times = rotation.awaitStandbys();
    System.out.printf("membership: standbys %s with %d nodes%n", times, cluster.nodes().size());
    assertThat(times).allSatisfy(time -> assertThat(time).isLessThan(SOON));
    assertThat(fresh).extracting(mainstay::vrrpState).containsOnly("BACKUP");
  }

  private List<String> podUids(List<LabNode> nodes) {
    return nodes.stream()
        .flatMap(node -> Stream.of("lb-a", "lb-b", "vip").map(c -> new Pods(cluster, c, node)))
        .map(pods -> pods.get("{.items[*].metadata.uid}"))
        .filter(uids -> !uids.isEmpty())
        .toList();
  }

  boolean hasStandby() {
    return cluster.nodes().stream().map(mainstay::vrrpState).anyMatch("BACKUP"::equals);
  }

  /** Waits until clients get answers, and exactly one of these nodes has the address. */
  LabNode awaitHolder(String event, List<LabNode> alive) {
    Instant began = Instant.now();
    List<String> holders =
        Waiting.untilSeen(
            "one node has the address after " + event,
            SOON,
            POLL,
            () -> mainstay.kernelHolders(alive),
            names -> names.size() == 1);
    print(holders.getFirst() + " has the address", event, began);
    var client = OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT).every(POLL).patient();
    try (OutageProbe probe = client.calmLimit(Duration.ZERO).start()) {
      assertThat(probe.awaitQuiet(Duration.ofSeconds(3), SOON))
          .as("served after " + event)
          .isTrue();
    }
    return cluster.node(holders.getFirst());
  }

  void pause() {
    mainstay.change("{\"paused\":true}");
    var _ =
        mainstay.awaitEndpoint(
            "Paused is True", LONG, e -> Conditions.status(e, "Paused").equals("True"));
  }

  void awaitSettled() {
    int nodes = cluster.nodes().size();
    mainstay.awaitSettled(nodes, (nodes - 1) / 2, LONG);
  }

  NodeRotation rotation() {
    String server = "https://" + mainstay.virtualIp() + ":" + Mainstay.PORT;
    return new NodeRotation(cluster, Mainstay.IMAGES, server, _ -> {}, mainstay::takesPart);
  }

  static void print(String what, String event, Instant at) {
    long seconds = Duration.between(at, Instant.now()).toSeconds();
    System.out.printf("membership: %s %d s after %s%n", what, seconds, event);
  }
}
