package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.bench.result.AgentFigures;
import dev.mainstay.e2e.bench.result.OperatorFigures;
import dev.mainstay.e2e.bench.result.Usage;
import dev.mainstay.e2e.lab.Images;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.ManyNodes;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads memory and start time of the operator and of the node agent, and the size of their image.
 */
record Footprint(Mainstay mainstay) {
  private static final int MANY_NODES = 5000;
  private static final int LOOKS = 6;
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);
  private static final Duration AT_REST = Duration.ofSeconds(60);

  /** With thousands of Nodes on a slow machine, a start may take minutes. */
  private static final Duration START = Duration.ofMinutes(5);

  private static final String PROCESS = "dev.mainstay.operator.runtime.Main";
  private static final String AGENT = "dev.mainstay.operator.agent";

  /**
   * Restarts the replicas one after the other and returns how long each one took from the start of
   * its JVM until it was ready. Other starts are no good measure: at the installation all replicas
   * start at once, and after a node failure all pods of the node start together.
   */
  List<Long> restartAndReadReady() {
    KubeadmCluster cluster = mainstay.cluster();
    for (LabNode node : cluster.controlPlaneNodes()) {
      new Pods(cluster, "operator", node).delete();
      // For a moment, the DaemonSet's status still counts the deleted replica as ready.
      var _ =
          mainstay
              .replicas()
              .awaitStatus(
                  node, "that it is connected", START, s -> s.path("apiReachable").asBoolean());
    }
    mainstay.replicas().awaitRolledOut();
    return cluster.controlPlaneNodes().stream()
        .map(node -> OperatorFigures.readyMillis(mainstay.replicas().page(node, "/metrics")))
        .toList();
  }

  /** Returns the current resident memory of each replica. */
  List<Long> rssKiB() {
    return mainstay.cluster().controlPlaneNodes().stream().map(this::rssKiB).toList();
  }

  private long rssKiB(LabNode node) {
    // We do not run pgrep with exec. The process that limits its time would also match the pattern.
    int pid =
        mainstay.cluster().faults().processes(node, PROCESS).stream()
            .findFirst()
            .orElseThrow(() -> new LabException("no operator runs on " + node.name()));
    return OperatorFigures.rssKiB(
        mainstay
            .cluster()
            .exec(node, "cat", "/proc/" + pid + "/status")
            .orThrow("reading the operator's memory on " + node.name()));
  }

  /**
   * Returns the current working set of each replica. The kubelet uses it to decide on evictions.
   */
  List<Long> workingSetBytes() {
    return mainstay.cluster().controlPlaneNodes().stream()
        .map(node -> usage(node, "mainstay-operator/operator").workingSetBytes())
        .toList();
  }

  /** Measures the node agents, which have nothing to do meanwhile. */
  AgentFigures agents() {
    List<LabNode> nodes = mainstay.cluster().controlPlaneNodes();
    List<Usage> before = nodes.stream().map(this::agentUsage).toList();
    Waiting.sleep(AT_REST);
    List<Usage> after = nodes.stream().map(this::agentUsage).toList();
    return AgentFigures.of(
        nodes.stream().map(this::agentPrivateKiB).toList(),
        nodes.stream().map(this::agentReadyMillis).toList(),
        IntStream.range(0, nodes.size())
            .mapToObj(i -> after.get(i).cpuPercentSince(before.get(i)))
            .toList());
  }

  private Usage agentUsage(LabNode node) {
    return usage(node, "mainstay-main-vip/agent");
  }

  private long agentPrivateKiB(LabNode node) {
    int pid =
        mainstay.cluster().faults().processes(node, AGENT).stream()
            .findFirst()
            .orElseThrow(() -> new LabException("no agent runs on " + node.name()));
    return AgentFigures.privateKiB(
        mainstay
            .cluster()
            .exec(node, "cat", "/proc/" + pid + "/smaps_rollup")
            .orThrow("reading the agent's memory on " + node.name()));
  }

  private long agentReadyMillis(LabNode node) {
    return AgentFigures.readyMillis(
        mainstay
            .cluster()
            .exec(node, "curl", "-s", "-m", "5", "http://127.0.0.1:9444/metrics")
            .orThrow("reading the agent's metrics on " + node.name()));
  }

  private Usage usage(LabNode node, String container) {
    return new NodeUsage(mainstay.cluster(), node).container(container);
  }

  /**
   * Adds thousands of Nodes to the cluster, restarts the replicas, and returns the highest working
   * set of each one within a minute. Fails if a container of the operator was restarted by itself.
   */
  List<Long> workingSetBytesWithManyNodes() {
    restartAndReadReady(); // the faults before have restarted containers
    ManyNodes.create(mainstay.cluster(), MANY_NODES, "100.64");
    requireNoRestart();
    restartAndReadReady();
    List<Long> highest = workingSetBytes();
    for (int look = 0; look < LOOKS; look++) {
      Waiting.sleep(BETWEEN_LOOKS);
      highest = highest(highest, workingSetBytes());
    }
    requireNoRestart();
    return highest;
  }

  private static List<Long> highest(List<Long> one, List<Long> other) {
    return IntStream.range(0, one.size())
        .mapToObj(i -> Math.max(one.get(i), other.get(i)))
        .toList();
  }

  private void requireNoRestart() {
    for (LabNode node : mainstay.cluster().controlPlaneNodes()) {
      String restarts =
          new Pods(mainstay.cluster(), "operator", node)
              .get("{.items[*].status.containerStatuses[*].restartCount}");
      if (!restarts.matches("0( 0)*")) {
        throw new LabException(
            "the operator on %s was restarted; its containers' restarts: %s"
                .formatted(node.name(), restarts));
      }
    }
  }

  static long imageBytes() {
    return Images.bytes(Mainstay.IMAGE);
  }
}
