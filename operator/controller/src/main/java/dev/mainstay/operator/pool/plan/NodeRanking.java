package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How much a node adds to the working nodes of a pool.
 *
 * @param pods for each Service of the pool with the policy Local, the nodes with a ready pod
 */
record NodeRanking(List<Node> working, List<Set<String>> pods) {
  /** Each Service needs a holder, then a backup. After that, zones count. */
  Comparator<Node> bestFirst() {
    return Comparator.<Node>comparingLong(node -> -services(node, 0))
        .thenComparing(Node::cordoned)
        .thenComparingLong(node -> -services(node, 1))
        .thenComparingLong(this::othersInZone)
        .thenComparing(node -> pods.stream().noneMatch(nodes -> nodes.contains(node.name())))
        .thenComparing(Node::name);
  }

  /** Whether a Service has a pod on this node, and on no other working one. */
  boolean needs(Node node) {
    return services(node, 0) > 0;
  }

  /** Counts the Services with a pod on this node, and on exactly so many other working ones. */
  private long services(Node node, int others) {
    return pods.stream()
        .filter(nodes -> nodes.contains(node.name()))
        .filter(nodes -> others(node).filter(n -> nodes.contains(n.name())).count() == others)
        .count();
  }

  private long othersInZone(Node node) {
    return others(node).filter(other -> other.zone().equals(node.zone())).count();
  }

  private Stream<Node> others(Node node) {
    return working.stream().filter(other -> !other.name().equals(node.name()));
  }
}
