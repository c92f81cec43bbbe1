package dev.mainstay.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.NodeProcess;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The operator's replicas that may measure an outage of one address. Until it is closed, they run
 * in real time, and their connections to the address are captured.
 *
 * <p>A virtual machine can stop even a real-time thread for a tenth of a second. The status must
 * then say "not measured", and the capture shows whether that was the reason.
 */
public final class Witnesses implements AutoCloseable {
  /** A replica must measure if it never pauses for longer. It usually pauses for 25 ms. */
  private static final long LONG_PAUSE_MILLIS = 100;

  /** Longer than the outages of these tests. */
  private static final long OUTAGE_MILLIS = 1000;

  /** A replica that is no later than this has kept its pace. */
  private static final long LATE_MILLIS = 10;

  private final KubeadmCluster cluster;
  private final List<LabNode> nodes;
  private final RealTime realTime;

  public Witnesses(KubeadmCluster cluster, List<LabNode> nodes, String address) {
    this.cluster = cluster;
    this.nodes = nodes;
    String tcpdump =
        "timeout 1800 tcpdump -lpntt -i eth0 -Q out 'tcp and dst host %s and not port %d'"
            .formatted(address, Mainstay.PORT);
    for (LabNode node : nodes) {
      capture(node).start(tcpdump);
      var _ =
          Waiting.untilSeen(
              "tcpdump listens on " + node.name(),
              Duration.ofSeconds(10),
              Duration.ofMillis(100),
              capture(node)::output,
              output -> output.contains("listening on"));
    }
    realTime = RealTime.operator(cluster, nodes);
  }

  /** Asserts that the move has a right outage, or has none because its witnesses stood still. */
  public void assertOutage(Failover told, IntPredicate right, String seen) {
    Integer outage = told.outageMillis();
    if (outage != null) {
      assertThat(right.test(outage)).as("resource: %s; probe: %s", told, seen).isTrue();
      return;
    }
    List<Long> pauses =
        Failovers.witnesses(told).stream()
            .map(node -> capture(cluster.node(node)).output())
            .map(capture -> longestPause(capture, Instant.parse(told.at()).toEpochMilli()))
            .toList();
    System.out.println("the outage is not measured; the witnesses paused for " + pauses + " ms");
    assertThat(pauses)
        .as("pauses in ms; resource: %s; probe: %s", told, seen)
        .isNotEmpty()
        .allMatch(pause -> pause >= LONG_PAUSE_MILLIS);
  }

  /**
   * The longest time between two new connections that overlaps an outage, or 0. The replica's usual
   * interval before the outage is no pause: it is 250 ms on the node that expects the address next.
   * All in milliseconds.
   */
  static long longestPause(String capture, long outageBegan) {
    long[] starts =
        capture
            .lines()
            .filter(line -> line.contains("Flags [S]"))
            .mapToLong(line -> Math.round(Double.parseDouble(line.split(" ", 2)[0]) * 1000))
            .toArray();
    long[] before =
        IntStream.range(1, starts.length)
            .filter(i -> starts[i] < outageBegan)
            .mapToLong(i -> starts[i] - starts[i - 1])
            .sorted()
            .toArray();
    long usual = before.length == 0 ? 0 : before[before.length / 2];
    return IntStream.range(1, starts.length)
        .filter(i -> starts[i] >= outageBegan && starts[i - 1] <= outageBegan + OUTAGE_MILLIS)
        .mapToLong(i -> starts[i] - starts[i - 1])
        .filter(gap -> gap > usual + LATE_MILLIS)
        .max()
        .orElse(0);
  }

  @Override
  public void close() {
    try (var _ = realTime) {
      for (LabNode node : nodes) {
        var _ = capture(node).end().orThrow("ending tcpdump on " + node.name());
      }
    }
  }

  private NodeProcess capture(LabNode node) {
    return new NodeProcess(cluster, node, "/run/lab-probes");
  }
}
