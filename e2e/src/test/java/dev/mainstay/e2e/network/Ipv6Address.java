package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Witnesses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the tests do with an IPv6 virtual IP on port 6443, and what they expect of it. */
record Ipv6Address(Mainstay mainstay, String endpoint, String address) {
  private static final Duration QUIET = Duration.ofSeconds(3);
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration CALM_LIMIT = Duration.ofSeconds(5);

  /** The IPv6 address of the endpoint "main". */
  Ipv6Address(Mainstay mainstay) {
    this(mainstay, "main", mainstay.cluster().virtualIp(Family.IPV6, 0));
  }

  /** Creates the endpoint with only this address. {@code fields}: further ones of the spec. */
  void apply(String... fields) {
    cluster()
        .apply(
            """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: %s}
        spec:
          deletionPolicy: Delete
          virtualIPs: [{address: "%s"}]
          %s
        """
                .formatted(endpoint, address, String.join("\n  ", fields)));
  }

  /** Starts a client that needs little CPU, and does not mind a busy machine. */
  static OutageProbe patientClient(String address) {
    return lightProbe(address).patient().start();
  }

  private static OutageProbe.Builder lightProbe(String address) {
    return OutageProbe.to(address, Mainstay.PORT)
        .every(Duration.ofMillis(50))
        .calmLimit(CALM_LIMIT);
  }

  /** Asserts that all failed requests were in flight at the same moment, as in a planned move. */
  static void assertOnlyRequestsInFlightFailed(OutageReport seen) {
    List<Instant> move = seen.failures().reversed().stream().limit(1).map(a -> a.start()).toList();
    assertThat(seen.notInHandAt(move)).as(seen.summary()).isEmpty();
  }

  /**
   * Waits until the current spec is rolled out on all three nodes, and the address has a holder.
   */
  void awaitReady() {
    var _ =
        mainstay.awaitEndpoint(
            endpoint,
            address + " is served, and three nodes are ready",
            LONG,
            e ->
                e.getMetadata().getGeneration().equals(e.getStatus().observedGeneration())
                    && Conditions.status(e, "Ready").equals("True")
                    && "3/3".equals(e.getStatus().readyNodes())
                    && "3/3".equals(e.getStatus().backends())
                    && Stream.ofNullable(e.getStatus().virtualIPs())
                        .flatMap(List::stream)
                        .anyMatch(v -> v.address().equals(address) && v.holder() != null));
  }

  /** Waits until exactly one of these kernels has the address, and returns its node. */
  LabNode holderAmong(List<LabNode> nodes) {
    List<String> holders =
        Waiting.untilSeen(
            "one node has " + address,
            LIMIT,
            Duration.ofMillis(200),
            () -> cluster().kernelHolders(address, nodes),
            names -> names.size() == 1);
    return cluster().node(holders.getFirst());
  }

  LabNode holder() {
    return holderAmong(cluster().nodes());
  }

  /** Asserts that the holder uses its own address for the other nodes and for the gateway. */
  static void assertIsNoSource(KubeadmCluster cluster, LabNode holder) {
    Stream.concat(
            cluster.others(holder).stream().map(node -> node.address(Family.IPV6)),
            // A neighbour of the virtual IP shares a longer prefix with it than with the node.
            Stream.of(1, 109, 209).map(host -> cluster.subnet().address(Family.IPV6, host)))
        .forEach(
            target ->
                assertThat(
                        cluster
                            .exec(holder, "ip", "-6", "route", "get", target)
                            .orThrow("ip route get"))
                    .contains(" src " + holder.address(Family.IPV6) + " "));
  }

  /**
   * Cuts the holder's power. Asserts that new connections work again, that a quiet watch is reset
   * before client-go sends its own ping, and that the status has the outage. The node stays down.
   */
  void assertSurvivesLossOfHolder() {
    LabNode holder = holder();
    List<LabNode> others = cluster().others(holder);
    // The last node has the lowest priority, so its client is not on the next holder.
    LabNode client = others.getLast();
    try (var witnesses = new Witnesses(cluster(), others, address);
        var clients = RealClients.on(cluster(), client, address, Mainstay.PORT, client);
        OutageProbe probe = lightProbe(address).start()) {
      Watch watch = clients.quietWatch(clients.connect(Route.HOST));
      clients.awaitSteady();

      Instant before = cluster().faults().killNode(holder, clients::faultBegan).minusSeconds(2);

      boolean served = probe.awaitQuiet(QUIET, LIMIT);
      OutageReport seen = probe.stop();
      System.out.println("the holder of " + address + " lost its power: " + seen.summary());
      assertThat(served).as(seen.summary()).isTrue();
      assertThat(clients.awaitWorking(LIMIT)).as("the watch gets events again").isTrue();
      System.out.println("  watch: " + clients.gap(watch).text());
      assertThat(watch.ending()).isEqualTo(Ending.RESET);

      Failover told = awaitMove(before, holderAmong(others));
      assertThat(told.from()).isEqualTo(holder.name());
      assertThat(told.cause()).isEqualTo("NodeSilent");
      witnesses.assertOutage(told, outage -> outage > 0, seen.summary());
    }
  }

  /** Waits until the status has a move of this address that a third node saw, and returns it. */
  Failover awaitMove(Instant after, LabNode to) {
    ControlPlaneEndpoint seen =
        mainstay.awaitEndpoint(
            endpoint,
            "the move of "
                + address
                + " to "
                + to.name()
                + " is on the resource, seen from a third node",
            LIMIT,
            e -> move(e, after, to).isPresent());
    return move(seen, after, to).orElseThrow();
  }

  private Optional<Failover> move(ControlPlaneEndpoint seen, Instant after, LabNode to) {
    return Stream.ofNullable(seen.getStatus().failover())
        .flatMap(status -> Stream.ofNullable(status.history()))
        .flatMap(List::stream)
        .filter(f -> f.address().equals(address) && f.to().equals(to.name()))
        .filter(f -> Instant.parse(f.at()).isAfter(after) && !Failovers.witnesses(f).isEmpty())
        .findFirst();
  }

  private KubeadmCluster cluster() {
    return mainstay.cluster();
  }
}
