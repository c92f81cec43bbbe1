package dev.mainstay.e2e.support;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;

/**
 * Gives a program real-time priority, below that of keepalived, until it is closed.
 *
 * <p>Three nodes and the clients share this machine, and can use up two cores. A pod then gets less
 * CPU than it requests. In real time, it runs as on a node that has a free core.
 */
public final class RealTime implements AutoCloseable {
  private final KubeadmCluster cluster;
  private final List<LabNode> nodes;
  private final String pgrep;

  private RealTime(KubeadmCluster cluster, List<LabNode> nodes, String pgrep) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.pgrep = pgrep;
    schedule("--rr", 1);
  }

  public static RealTime haproxy(KubeadmCluster cluster, LabNode node) {
    return new RealTime(cluster, List.of(node), "pgrep -x haproxy");
  }

  /** A replica that waits for the CPU reports "not measured"; see {@link Witnesses}. */
  static RealTime operator(KubeadmCluster cluster, List<LabNode> nodes) {
    return new RealTime(cluster, nodes, "pgrep -f '^/opt/java/bin/java .*mainstay-operator.jar'");
  }

  @Override
  public void close() {
    schedule("--other", 0);
  }

  private void schedule(String policy, int priority) {
    String script =
        "pids=$(%s) && echo $pids | xargs -n1 chrt -a %s -p %d".formatted(pgrep, policy, priority);
    for (LabNode node : nodes) {
      // chrt fails if one of the threads ends meanwhile.
      var _ =
          Waiting.untilSeen(
              script + " succeeds on " + node.name(),
              Duration.ofSeconds(10),
              Duration.ofMillis(200),
              () -> cluster.exec(node, "sh", "-c", script),
              result -> result.exitCode() == 0);
    }
  }
}
