package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.facts.NodeRemovalCheck;
import dev.mainstay.operator.endpoint.facts.NodeRemovalCheck.Answer;
import dev.mainstay.operator.endpoint.facts.Stopwatch;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.vrrp.plan.Allocation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Asks the API server about participants that the list of nodes lacks, because a cache may be
 * stale. A node counts as gone only after the API server has said so twice.
 */
public final class Departures {
  private static final Duration BETWEEN_READS = Duration.ofSeconds(1);

  private final Nodes cluster;

  public Departures(Nodes cluster) {
    this.cluster = cluster;
  }

  NodeRemovalCheck of(
      String endpoint,
      Allocation previous,
      Map<String, Node> nodes,
      Map<String, String> labels,
      Stopwatch<String> leaving) {
    Set<String> participants =
        previous.instances().values().stream()
            .flatMap(i -> i.seats().keySet().stream())
            .collect(Collectors.toSet());
    Map<String, Answer> missing = new TreeMap<>();
    participants.stream()
        .filter(node -> !nodes.containsKey(node))
        .forEach(node -> missing.put(node, ask(node, labels)));
    Set<String> left = NodeRemovalCheck.leaving(missing);
    leaving.retain(left);
    Set<String> before =
        left.stream()
            .filter(node -> leaving.time(node, true).compareTo(BETWEEN_READS) >= 0)
            .collect(Collectors.toSet());
    return NodeRemovalCheck.of(endpoint, participants, missing, before);
  }

  private Answer ask(String node, Map<String, String> labels) {
    Optional<Node> fresh = cluster.ask(node);
    if (fresh.isEmpty()) {
      return Answer.DELETED;
    }
    if (fresh.get().matches(labels)) {
      return Answer.SELECTED;
    }
    return fresh.get().runsHostPods() ? Answer.NOT_SELECTED : Answer.NOT_STOPPABLE;
  }
}
