package dev.mainstay.operator.pool.plan;

import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.AddressPoolStatus.SpeakerStatus;
import dev.mainstay.operator.kube.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The nodes that a pool has chosen from those that its selector matches. Each change reloads
 * keepalived on all of them, so a working node never gives way to one that is merely better.
 *
 * @param news the text of an Event, if this choice has replaced a node
 */
public record NodeChoice(List<String> names, NodeTimers timers, Optional<String> news) {
  public static final NodeChoice NONE = of(Stream.of(), NodeTimers.NONE);

  /** The choice of the last leader. The status lists the nodes that leave last. */
  public static NodeChoice stored(Pool pool) {
    List<String> shown =
        pool.status().map(AddressPoolStatus::nodes).orElse(List.of()).stream()
            .map(SpeakerStatus::name)
            .toList();
    return of(
        Stream.of(pool.speakers(), shown, List.copyOf(pool.members())).flatMap(List::stream),
        NodeTimers.NONE);
  }

  private static NodeChoice of(Stream<String> names, NodeTimers timers) {
    return new NodeChoice(names.distinct().toList(), timers, Optional.empty());
  }

  /**
   * Fills the free places, or else replaces at most one node.
   *
   * @param nodes those of this choice, with their reports
   * @param pods for each Service of the pool with the policy Local, the nodes with a ready pod
   */
  public NodeChoice next(PoolNodes nodes, Cluster cluster, List<Set<String>> pods, long nanos) {
    NodeTimers later = timers.next(nodes, nanos);
    List<Node> matching = cluster.matching(nodes.pool());
    if (matching.size() <= PoolNodes.MOST || nodes.pool().borrows()) {
      return first(matching, later);
    }
    List<Node> spare =
        matching.stream()
            .filter(node -> canJoin(node) && !later.failedToJoin(node))
            .filter(node -> !nodes.selected().contains(node))
            .toList();
    List<Node> chosen = filled(nodes, spare, pods);
    if (chosen.isEmpty()) {
      return first(matching, later); // so that the status says what is wrong with them
    }
    NodeChoice kept = of(chosen.stream().map(Node::name), later);
    return chosen.equals(nodes.selected())
        ? new NodeExchange(nodes, spare, pods, later).next().map(kept::after).orElse(kept)
        : kept;
  }

  private static NodeChoice first(List<Node> matching, NodeTimers timers) {
    return of(matching.stream().map(Node::name).sorted().limit(PoolNodes.MOST), timers);
  }

  private static boolean canJoin(Node node) {
    return node.ready()
        && !node.networkUnavailable()
        && node.internalIp().isPresent()
        && node.labels().getOrDefault("kubernetes.io/os", "linux").equals("linux");
  }

  /** A node that is down and has never joined frees its place at once; no peer knows it. */
  private static List<Node> filled(PoolNodes nodes, List<Node> spare, List<Set<String>> pods) {
    Set<String> members = nodes.pool().members();
    List<Node> chosen = new ArrayList<>(nodes.selected());
    chosen.removeIf(node -> nodes.isDown(node) && !members.contains(node.name()));
    List<Node> left = new ArrayList<>(spare);
    while (chosen.size() < PoolNodes.MOST && !left.isEmpty()) {
      List<Node> working = chosen.stream().filter(node -> !nodes.isDown(node)).toList();
      Node best = Collections.min(left, new NodeRanking(working, pods).bestFirst());
      left.remove(best);
      chosen.add(best);
    }
    return chosen;
  }

  private NodeChoice after(NodeExchange.Step step) {
    List<String> next = new ArrayList<>(names);
    next.remove(step.leaves().name());
    step.joins().ifPresent(node -> next.add(node.name()));
    return new NodeChoice(List.copyOf(next), timers, Optional.of(step.text()));
  }
}
