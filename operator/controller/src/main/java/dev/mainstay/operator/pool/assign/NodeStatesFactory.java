package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.plan.Cluster;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.NodeStates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects what the agents of a pool have to know about its nodes and the pods on them. */
public final class NodeStatesFactory {
  private NodeStatesFactory() {}

  /** {@code users}: by address in use, its Services. */
  public static NodeStates of(
      PoolNodes nodes, Map<IpAddress, List<Request>> users, Cluster cluster) {
    if (nodes.pool().borrows()) {
      return NodeStates.NONE;
    }
    Map<IpAddress, List<String>> serving = new HashMap<>();
    users.forEach(
        (address, services) ->
            serving.put(
                address,
                names(
                    nodes, node -> services.stream().allMatch(one -> serves(node, one, cluster)))));
    serving.values().removeIf(List::isEmpty);
    return new NodeStates(
        names(nodes, Node::cordoned), names(nodes, Node::networkUnavailable), serving);
  }

  private static boolean serves(Node node, Request service, Cluster cluster) {
    return cluster.pods(service.namespace(), service.name()).serving().contains(node.name());
  }

  private static List<String> names(PoolNodes nodes, Predicate<Node> such) {
    return nodes.all().stream().filter(such).map(Node::name).sorted().toList();
  }
}
