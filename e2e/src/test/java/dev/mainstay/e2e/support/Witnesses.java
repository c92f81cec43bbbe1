package dev.mainstay.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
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

  private static final String CAPTURE = "/run/lab-probes";

  private final KubeadmCluster cluster;
  private final List<LabNode> nodes;
  private final RealTime realTime;

  public Witnesses(KubeadmCluster cluster, List<LabNode> nodes, String address) {
    this.cluster = cluster;
    this.nodes = nodes;
    String script =
        """
        : >"$0"
        setsid tcpdump -lpntt -i eth0 -Q out "tcp and dst host $1 and not port $2" >>"$0" 2>&1 </dev/null &
        echo $! >"$0.pid"
        for _ in $(seq 100); do grep -q '^listening' "$0" && exit; sleep 0.1; done
        cat "$0" >&2; exit 1
        """;
    for (LabNode node : nodes) {
      cluster
          .exec(node, "sh", "-c", script, CAPTURE, address, String.valueOf(Mainstay.PORT))
          .orThrow("tcpdump on " + node.name());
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
            .map(node -> cluster.exec(cluster.node(node), "cat", CAPTURE).orThrow("cat " + CAPTURE))
            .map(capture -> longestPause(capture, Instant.parse(told.at()).toEpochMilli()))
            .toList();
    System.out.println("the outage is not measured; the witnesses paused for " + pauses + " ms");
    assertThat(pauses)
        .as("pauses in ms; resource: %s; probe: %s", told, seen)
        .isNotEmpty()
        .allMatch(pause -> pause >= LONG_PAUSE_MILLIS);
  }

  /** The longest time between two new connections that overlaps an outage. All in milliseconds. */
  static long longestPause(String capture, long outageBegan) {
    long[] starts =
        capture
            .lines()
            .filter(line -> line.contains("Flags [S]"))
            .mapToLong(line -> Math.round(Double.parseDouble(line.split(" ", 2)[0]) * 1000))
            .toArray();
    return IntStream.range(1, starts.length)
        .filter(i -> starts[i] >= outageBegan && starts[i - 1] <= outageBegan + OUTAGE_MILLIS)
        .mapToLong(i -> starts[i] - starts[i - 1])
        .max()
        .orElse(0);
  }

  @Override
  public void close() {
    realTime.close();
    for (LabNode node : nodes) {
      cluster
          .exec(node, "sh", "-c", "kill \"$(cat \"$0.pid\")\"", CAPTURE)
          .orThrow("ending tcpdump on " + node.name());
    }
  }
}
