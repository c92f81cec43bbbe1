package dev.mainstay.e2e.support;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.Evidence;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.NeighbourWatch;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.OutageReport.Attempt;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Observes one fault from outside: an outage probe acts as a client, and the kernels show which
 * node had the address. The cluster is healthy before the fault, and {@link #whole} checks it
 * afterwards.
 */
public final class Scene implements AutoCloseable {
  /** Interval of the profile Balanced, which the sample uses. */
  public static final Duration ADVERTISEMENT_INTERVAL = Duration.ofMillis(100);

  private static final Duration QUIET = Duration.ofSeconds(3);
  private static final Duration LIGHT_PACE = Duration.ofMillis(100);

  private final Mainstay mainstay;
  private final OutageProbe probe;
  private final AddressWatch addresses;
  private final NeighbourWatch neighbour;
  private final LabNode holder;
  private final Instant began = Instant.now();
  private @Nullable AddressTimeline timeline;

  private Scene(Mainstay mainstay, UnaryOperator<OutageProbe.Builder> client) {
    this.mainstay = mainstay;
    this.addresses = AddressWatch.start(mainstay.cluster(), mainstay.virtualIp());
    this.neighbour = NeighbourWatch.start(mainstay.virtualIp());
    OutageProbe started = null;
    try {
      started = client.apply(OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT)).start();
      this.holder = mainstay.holder();
    } catch (RuntimeException e) {
      // Nobody can close this scene, and its probe would load the clusters of all later tests.
      Optional.ofNullable(started).ifPresent(OutageProbe::close);
      neighbour.close();
      var _ = addresses.stop();
      throw e;
    }
    this.probe = started;
  }

  /** For faults that move the address. A lost SYN counts as a failure. */
  public static Scene begin() {
    return begin(SharedCluster.settled());
  }

  /** The same in a healthy cluster of the caller. */
  public static Scene begin(Mainstay mainstay) {
    return new Scene(mainstay, UnaryOperator.identity());
  }

  /**
   * For faults that need the machine's CPU, or whose repair does. Opens ten connections per second,
   * because the TLS handshakes of the usual fifty can take more than half of a core.
   */
  public static Scene lightlyProbed() {
    return lightlyProbed(UnaryOperator.identity());
  }

  /** The same with more settings for the probe. */
  public static Scene lightlyProbed(UnaryOperator<OutageProbe.Builder> settings) {
    return new Scene(SharedCluster.settled(), client -> settings.apply(client.every(LIGHT_PACE)));
  }

  /** The same in a healthy cluster of the caller. */
  public static Scene lightlyProbed(Mainstay mainstay) {
    return new Scene(mainstay, client -> client.every(LIGHT_PACE));
  }

  /**
   * For changes that clients must not notice. Opens up to 100 connections per second, with 5 s for
   * each.
   */
  public static Scene underLoad() {
    return underLoad(SharedCluster.settled());
  }

  /** The same in a healthy cluster of the caller. */
  public static Scene underLoad(Mainstay mainstay) {
    return new Scene(mainstay, client -> client.every(Duration.ofMillis(10)).asLoad());
  }

  public Mainstay mainstay() {
    return mainstay;
  }

  public KubeadmCluster cluster() {
    return mainstay.cluster();
  }

  public AddressWatch addresses() {
    return addresses;
  }

  /** The node that had the address at the beginning. */
  public LabNode holder() {
    return holder;
  }

  /** The nodes that did not have the address at the beginning. */
  public List<LabNode> others() {
    return cluster().others(holder);
  }

  /** Cuts the power of these nodes. */
  public void powerOff(List<LabNode> nodes) {
    nodes.forEach(node -> addresses.gone(node, cluster().faults().killNode(node)));
  }

  /** Starts these nodes at the same time, and waits until they are ready. */
  public void powerOn(List<LabNode> nodes) {
    nodes.parallelStream().forEach(cluster().faults()::startNode);
    nodes.forEach(addresses::begin);
    nodes.parallelStream().forEach(cluster()::awaitReady);
  }

  /** Waits until no request has failed for a while. The report shows how long that took. */
  public void awaitServed(String when) {
    assertThat(probe.awaitQuiet(QUIET, Duration.ofMinutes(2))).as("served " + when).isTrue();
  }

  /** Waits until the resource has this condition. */
  public void awaitCondition(String type, String status, Predicate<String> message) {
    var _ =
        mainstay.awaitEndpoint(
            type + " is " + status,
            LONG,
            e ->
                Conditions.find(e, type)
                    .filter(c -> c.status().equals(status) && message.test(c.message()))
                    .isPresent());
  }

  /**
   * Like {@link #whole(String, Instant)}, for faults during which all nodes could always reach each
   * other.
   */
  public OutageReport whole(String what) {
    return whole(what, began);
  }

  /**
   * Ends the observation and asserts that the cluster has recovered: the endpoint is ready on all
   * nodes, all API servers answer, and exactly one node has the address. After {@code network}, no
   * two nodes had the address for longer than three advertisement intervals. The lateness of the
   * probe is added to this limit, because a busy machine delays the daemons, too.
   *
   * @param network time from which all nodes could reach each other again; null if the fault itself
   *     allows two holders
   */
  public OutageReport whole(String what, @Nullable Instant network) {
    mainstay.awaitSettled(cluster().controlPlaneNodes().size(), mayFail(), LONG);
    awaitServed("after " + what);
    OutageReport seen = probe.stop();
    AddressTimeline timeline = addresses.stop();
    this.timeline = timeline;
    System.out.printf("%s: %s%n  address: %s%n", what, seen.summary(), timeline.summary());
    assertThat(timeline.holders()).as(timeline.summary()).hasSize(1);
    awaitNamed(timeline.holders().iterator().next());
    if (network != null) {
      assertThat(timeline.longestSharedMillis(network))
          .as("two holders; " + timeline.summary() + "; " + seen.summary())
          .isLessThanOrEqualTo(
              ADVERTISEMENT_INTERVAL.multipliedBy(3).toMillis() + seen.maxLatenessMillis());
    }
    return seen;
  }

  /**
   * Waits until the resource names this node as the holder. After a time without any API server, it
   * shows the old holder until an operator leads again.
   */
  private void awaitNamed(String kernel) {
    var _ =
        mainstay.awaitEndpoint(
            "the resource names " + kernel + ", whose kernel has the address",
            LONG,
            e -> mainstay.holderIn(e).equals(Optional.of(kernel)));
  }

  /** Waits until exactly one of these nodes has the address. At first, two may take it. */
  public void awaitOneHolder(List<LabNode> nodes) {
    Waiting.until(
        "one of " + nodes + " has the address",
        Duration.ofSeconds(10),
        Duration.ofMillis(200),
        () -> mainstay.kernelHolders(nodes).size() == 1);
  }

  /** Returns all nodes that had the address at any time. Works only after {@link #whole}. */
  public Set<String> everHeld() {
    return Objects.requireNonNull(timeline, "the scene is not over").everHeld();
  }

  /**
   * Returns the nodes that had the address one after the other, without those that only took it
   * during an election. Works only after {@link #whole}.
   */
  public List<String> successiveHolders() {
    List<String> holders = new ArrayList<>();
    for (var span : Objects.requireNonNull(timeline, "the scene is not over").spans()) {
      if (span.nodes().size() == 1
          && span.millis() > ADVERTISEMENT_INTERVAL.toMillis()
          && (holders.isEmpty() || !span.nodes().contains(holders.getLast()))) {
        holders.addAll(span.nodes());
      }
    }
    return holders;
  }

  /** Asserts that no kernel ever lost the address, or got it. Works only after {@link #whole}. */
  public void assertAddressStayed() {
    AddressTimeline seen = Objects.requireNonNull(timeline, "the scene is not over");
    assertThat(seen.changes())
        .as(seen.summary())
        .allMatch(change -> change.present() == change.node().equals(holder.name()));
  }

  /** Returns the failures that a move of the address does not explain. */
  public List<Attempt> lostForNoReason(OutageReport seen) {
    List<Instant> moves = neighbour.stop();
    List<Attempt> lost = seen.notInHandAt(moves);
    if (seen.failed() > 0) {
      System.out.printf(
          "  %d in hand when clients turned to another node (%d times), %d others%n",
          seen.failed() - lost.size(), moves.size(), lost.size());
    }
    return lost;
  }

  private int mayFail() {
    return (cluster().controlPlaneNodes().size() - 1) / 2;
  }

  @Override
  public void close() {
    probe.close();
    neighbour.close();
    if (timeline == null) {
      Evidence.keep(); // the repair would hide the state in which the test failed
      System.out.println(
          "the scene broke off, every fault is mended for the next one; address: "
              + addresses.stop().summary());
      cluster().faults().mendAll();
    }
  }
}
