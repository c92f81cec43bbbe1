package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.pool.PoolReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether one node of a pool gives way to another.
 *
 * @param spare nodes that could join
 * @param pods for each Service of the pool with the policy Local, the nodes with a ready pod
 */
record NodeExchange(PoolNodes nodes, List<Node> spare, List<Set<String>> pods, NodeTimers timers) {
  /** {@code joins}: empty if no node is spare. */
  record Step(Node leaves, Optional<Node> joins, String cause) {
    String text() {
      return "node %s %s, because %s."
          .formatted(
              leaves.name(),
              joins.map(node -> "is replaced by " + node.name()).orElse("leaves the pool"),
              cause);
    }
  }

  Optional<Step> next() {
    return isUnderWay() ? Optional.empty() : forOverdueNode().or(this::forLocalService);
  }

  /**
   * A new node has arrived when it runs the configuration. It need not be a speaker, because a
   * second dead node prevents that until it is replaced too.
   */
  private boolean isUnderWay() {
    return !nodes.leaving().isEmpty()
        || joining().anyMatch(node -> !isMember(node) || !nodes.current().contains(node.name()));
  }

  /**
   * Without a successor, a node leaves only while another waits to join. It may be cut off from the
   * control plane alone, and still serve.
   */
  private Optional<Step> forOverdueNode() {
    Optional<Node> overdue =
        nodes.selected().stream()
            .filter(timers::isOverdue)
            .min(Comparator.comparing(node -> !nodes.isDown(node)));
    if (overdue.isEmpty() || (spare.isEmpty() && joining().findAny().isEmpty())) {
      return Optional.empty();
    }
    String fault = nodes.isDown(overdue.get()) ? "down" : "unable to join";
    return Optional.of(
        new Step(
            overdue.get(),
            spare.stream().min(ranking(working()).bestFirst()),
            "it has been %s for %d minutes".formatted(fault, NodeTimers.LIMIT.toMinutes())));
  }

  /** Each such step serves one more Service and none fewer, so the steps come to an end. */
  private Optional<Step> forLocalService() {
    NodeRanking ranking = ranking(working());
    String cause =
        "a Service with externalTrafficPolicy Local has no ready pod on the pool's nodes";
    return spare.stream()
        .filter(ranking::needs)
        .sorted(ranking.bestFirst())
        .flatMap(in -> dispensable(in).map(out -> new Step(out, Optional.of(in), cause)).stream())
        .findFirst();
  }

  /** A dead node comes first, because the successor could not join beside it. */
  private Optional<Node> dispensable(Node successor) {
    Optional<Node> down = nodes.selected().stream().filter(nodes::isDown).findFirst();
    if (down.isPresent()
        || joining().findAny().isPresent()
        || working().anyMatch(node -> nodes.report(node).isEmpty())) {
      return down;
    }
    NodeRanking ranking = ranking(Stream.concat(working(), Stream.of(successor)));
    return working()
        .filter(node -> !ranking.needs(node))
        .min(Comparator.comparing(this::holdsAny).thenComparing(ranking.bestFirst().reversed()));
  }

  private NodeRanking ranking(Stream<Node> working) {
    return new NodeRanking(working.toList(), pods);
  }

  private Stream<Node> working() {
    return nodes.selected().stream().filter(node -> !nodes.isDown(node) && !timers.isOverdue(node));
  }

  private Stream<Node> joining() {
    return working().filter(node -> !nodes.pool().speakers().contains(node.name()));
  }

  private boolean isMember(Node node) {
    return nodes.pool().members().contains(node.name());
  }

  private boolean holdsAny(Node node) {
    return nodes.report(node).stream()
        .flatMap(report -> report.addresses().stream())
        .anyMatch(address -> address.state() == PoolReport.State.HOLDS);
  }
}
