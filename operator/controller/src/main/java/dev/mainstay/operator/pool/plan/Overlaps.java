package dev.mainstay.operator.pool.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Who else has addresses of a pool. Each owner is the end of a sentence.
 *
 * @param skipped by address, the nodes and endpoints that an IPv6 range leaves out
 * @param conflicts all others, which stall the pool
 */
record Overlaps(Map<IpAddress, String> skipped, List<Conflict> conflicts) {
  record Conflict(AddressSet addresses, String owner) {}

  /**
   * Finds them.
   *
   * @param older what the older pools offer
   * @param all the pools
   */
  static Overlaps of(
      PoolNodes nodes,
      AddressSet named,
      List<PoolCapacity> older,
      List<Pool> all,
      Cluster cluster) {
    Pool pool = nodes.pool();
    Map<IpAddress, String> skipped =
        pool.borrows() ? Map.of() : skipped(nodes, named.only(Family.IPV6), cluster);
    AddressSet claimed = claimed(pool);
    List<Conflict> found = new ArrayList<>();
    BiConsumer<AddressSet, String> check =
        (theirs, owner) -> found.add(new Conflict(named.within(theirs), owner));
    // A pool with the addresses of an endpoint may lie within an IPv6 range.
    BiConsumer<AddressSet, Pool> checkPool =
        (theirs, other) ->
            check.accept(
                other.borrows() ? theirs.minus(AddressSet.of(skipped.keySet())) : theirs,
                "belongs to " + other.subject());
    for (Pool other : all) {
      if (!other.name().equals(pool.name())) {
        checkPool.accept(pool.borrows() ? AddressSet.of(other.owned()) : claimed(other), other);
      }
    }
    // An edit of an older pool takes nothing from a pool that has the address already.
    older.forEach(capacity -> checkPool.accept(capacity.listed().minus(claimed), capacity.pool()));
    if (!pool.borrows()) {
      Map<IpAddress, String> hosts = hosts(nodes, named, claimed, cluster);
      hosts.keySet().removeAll(skipped.keySet());
      hosts.forEach((address, owner) -> check.accept(AddressSet.range(address, address), owner));
      cluster.nodes().stream()
          .flatMap(node -> node.podCidrs().stream())
          .forEach(range -> check.accept(AddressSet.of(range), "is in the pod range " + range));
      cluster
          .serviceRanges()
          .forEach(range -> check.accept(AddressSet.of(range), "is in the Service range " + range));
    }
    return new Overlaps(skipped, found.stream().filter(c -> !c.addresses.isEmpty()).toList());
  }

  /** Of all conflicts. */
  AddressSet addresses() {
    return AddressSet.union(conflicts.stream().map(Conflict::addresses));
  }

  /** A configuration of the last release has no ranges, but an instance for each address. */
  private static AddressSet claimed(Pool pool) {
    return storedRanges(pool).plus(AddressSet.of(pool.owned()));
  }

  static AddressSet storedRanges(Pool pool) {
    return pool.config().map(PoolConfig::ranges).orElse(AddressSet.EMPTY);
  }

  /** An address in use is never skipped, and neither are all addresses: both are conflicts. */
  private static Map<IpAddress, String> skipped(PoolNodes nodes, AddressSet ipv6, Cluster cluster) {
    if (ipv6.isEmpty()) {
      return Map.of();
    }
    Map<IpAddress, String> hosts = hosts(nodes, ipv6, AddressSet.EMPTY, cluster);
    // A node that is down reports nothing, and its Node may list only an IPv4 address.
    nodes.pool().instances().stream()
        .flatMap(instance -> instance.seats().stream())
        .distinct()
        .filter(seat -> ipv6.contains(seat.source()))
        .forEach(seat -> hosts.putIfAbsent(seat.source(), "is an address of node " + seat.node()));
    nodes.pool().ledger().used().forEach(hosts::remove);
    return hosts.size() < ipv6.size() ? hosts : Map.of();
  }

  /** The virtual IPs and the nodes' addresses among {@code named}. */
  private static Map<IpAddress, String> hosts(
      PoolNodes nodes, AddressSet named, AddressSet claimed, Cluster cluster) {
    Map<IpAddress, String> hosts = new TreeMap<>();
    String virtualIp = "is a virtual IP of ControlPlaneEndpoint ";
    cluster.virtualIps().forEach((address, name) -> hosts.put(address, virtualIp + name));
    // An endpoint that asks for an address of a pool is refused, so the pool goes on.
    for (ControlPlaneEndpoint endpoint : cluster.endpoints()) {
      Cluster.addresses(endpoint).stream()
          .filter(address -> !claimed.contains(address))
          .forEach(
              address -> hosts.putIfAbsent(address, virtualIp + endpoint.getMetadata().getName()));
    }
    for (Node node : cluster.nodes()) {
      for (IpAddress address : IpAddress.parseAll(node.addresses())) {
        // A kubelet takes the first address of the interface, and with IPv6 that is the newest.
        String advice =
            claimed.contains(address)
                ? " (if its kubelet has taken it from the pool, just start that with --node-ip=<the node's own address>)"
                : "";
        hosts.putIfAbsent(address, "is an address of node " + node.name() + advice);
      }
    }
    // It may be the API's address, added by hand or by kube-vip. The pool's filter would block it.
    for (PoolReport report : nodes.reports().values()) {
      report.interfaces().stream()
          .flatMap(nic -> nic.addresses().stream())
          .forEach(
              own ->
                  hosts.putIfAbsent(own.address(), "is on an interface of node " + report.node()));
    }
    hosts.keySet().removeIf(address -> !named.contains(address));
    return hosts;
  }
}
