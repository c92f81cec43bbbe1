package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the addresses of a pool with the subnets of its nodes. */
final class Subnets {
  private Subnets() {}

  /** Splits a set, so that the addresses of each part have the same family and the same subnets. */
  static List<AddressSet> parts(PoolNodes nodes, AddressSet addresses) {
    List<AddressSet> parts =
        Stream.of(Family.values()).filter(addresses::has).map(addresses::only).toList();
    for (AddressSet subnet : nodes.subnets().map(AddressSet::of).distinct().toList()) {
      parts =
          parts.stream()
              .flatMap(part -> Stream.of(part.within(subnet), part.minus(subnet)))
              .filter(part -> !part.isEmpty())
              .toList();
    }
    return parts;
  }

  /** The addresses that no host may have, such as the broadcast address. */
  static AddressSet reserved(PoolNodes nodes) {
    return AddressSet.of(
        nodes
            .subnets()
            .flatMap(
                subnet -> {
                  AddressSet all = AddressSet.of(subnet);
                  return Stream.of(all.first(), all.last()).filter(subnet::reserves);
                })
            .toList());
  }

  /** Those that no node could hold; none until all nodes that are up have reported. */
  static AddressSet outside(PoolNodes nodes, AddressSet listed) {
    List<Node> up = up(nodes);
    if (up.isEmpty() || !up.stream().allMatch(node -> nodes.report(node).isPresent())) {
      return AddressSet.EMPTY;
    }
    return AddressSet.union(
        parts(nodes, listed).stream()
            .filter(
                part ->
                    up.stream().allMatch(node -> nodes.placement(node, part.first()).isEmpty())));
  }

  /** {@code outside}: what {@link #outside} has found; at least one. */
  static String explain(PoolNodes nodes, AddressSet outside) {
    Node first = up(nodes).getFirst();
    Optional<String> lack = nodes.ipv6Lack(first, outside.first());
    if (lack.isPresent()) {
      return ("spec.addresses has %s, which no node can hold: node %s %s. Give the nodes"
              + " permanent IPv6 addresses in that subnet, or remove the entry.")
          .formatted(Problem.some(outside.entries()), first.name(), lack.get());
    }
    String iface = nodes.pool().spec().iface();
    return iface == null
        ? "spec.addresses has %s, and no node has an interface in that subnet. Choose addresses"
                .formatted(Problem.some(outside.entries()))
            + " of the nodes' subnet, or name the interface in spec.interface."
        : "spec.interface is %s, and no node has such an interface with an %s address. Correct it, or leave it out."
            .formatted(iface, outside.first().family().label());
  }

  private static List<Node> up(PoolNodes nodes) {
    return nodes.selected().stream().filter(Node::ready).toList();
  }
}
