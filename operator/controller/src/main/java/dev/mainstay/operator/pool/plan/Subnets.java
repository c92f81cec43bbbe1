package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Optional;

/** Finds the addresses of a pool that none of its nodes could hold, and says why. */
final class Subnets {
  private Subnets() {}

  /** None until all nodes that are up have reported. */
  static List<IpAddress> outside(PoolNodes nodes, List<IpAddress> listed) {
    List<Node> up = up(nodes);
    if (up.isEmpty() || !up.stream().allMatch(node -> nodes.report(node).isPresent())) {
      return List.of();
    }
    return listed.stream()
        .filter(address -> up.stream().allMatch(node -> nodes.placement(node, address).isEmpty()))
        .toList();
  }

  /** {@code outside}: what {@link #outside} has found; at least one. */
  static String explain(PoolNodes nodes, List<IpAddress> outside) {
    Node first = up(nodes).getFirst();
    Optional<String> lack = nodes.ipv6Lack(first, outside.getFirst());
    if (lack.isPresent()) {
      return "spec.addresses has %s, which no node can hold: node %s %s. Give the nodes permanent IPv6 addresses in that subnet, or take the entry out."
          .formatted(Problem.some(outside), first.name(), lack.get());
    }
    String iface = nodes.pool().spec().iface();
    return iface == null
        ? "spec.addresses has %s, and no node has an interface in that subnet. Choose addresses"
                .formatted(Problem.some(outside))
            + " of the nodes' subnet, or name the interface in spec.interface."
        : "spec.interface is %s, and no node has such an interface with an %s address. Correct it, or leave it out."
            .formatted(iface, outside.getFirst().family().label());
  }

  private static List<Node> up(PoolNodes nodes) {
    return nodes.selected().stream().filter(Node::ready).toList();
  }
}
