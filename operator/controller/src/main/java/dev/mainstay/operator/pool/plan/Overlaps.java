package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds who else has an address of a pool. */
final class Overlaps {
  private Overlaps() {}

  /**
   * By address, its other owner, as the end of a sentence.
   *
   * @param older what the older pools offer
   * @param all the pools
   */
  static Map<IpAddress, String> of(
      PoolNodes nodes,
      List<IpAddress> listed,
      List<PoolCapacity> older,
      List<Pool> all,
      Cluster cluster) {
    Pool pool = nodes.pool();
    Map<IpAddress, String> owners = new HashMap<>();
    // An edit of an older pool takes nothing from a pool that has the address already.
    Set<IpAddress> owned = pool.owned();
    for (PoolCapacity offer : older) {
      offer.listed().stream()
          .filter(address -> !owned.contains(address))
          .forEach(address -> owners.putIfAbsent(address, "belongs to " + offer.pool().subject()));
    }
    for (Pool other : all) {
      if (!other.name().equals(pool.name())) {
        other.owned().forEach(address -> owners.put(address, "belongs to " + other.subject()));
      }
    }
    Map<IpAddress, String> found = new LinkedHashMap<>();
    for (IpAddress address : listed) {
      Optional.ofNullable(owners.get(address))
          .or(
              () ->
                  pool.borrows()
                      ? Optional.empty()
                      : inCluster(address, owned.contains(address), nodes, cluster))
          .ifPresent(owner -> found.put(address, owner));
    }
    return found;
  }

  private static Optional<String> inCluster(
      IpAddress address, boolean owned, PoolNodes nodes, Cluster cluster) {
    // An endpoint that asks for an address of a pool is refused, so the pool goes on.
    Optional<String> endpoint =
        Optional.ofNullable(cluster.virtualIps().get(address))
            .or(
                () ->
                    cluster.endpoints().stream()
                        .filter(e -> !owned && Cluster.addresses(e).contains(address))
                        .map(e -> e.getMetadata().getName())
                        .findFirst());
    if (endpoint.isPresent()) {
      return endpoint.map(name -> "is a virtual IP of ControlPlaneEndpoint " + name);
    }
    for (Node node : cluster.nodes()) {
      if (node.lists(address)) {
        // A kubelet takes the first address of the interface, and with IPv6 that is the newest.
        String advice =
            owned
                ? " (if its kubelet has taken it from the pool, just start that with --node-ip=<the node's own address>)"
                : "";
        return Optional.of("is an address of node " + node.name() + advice);
      }
      Optional<String> inPods = within(address, node.podCidrs(), "pod");
      if (inPods.isPresent()) {
        return inPods;
      }
    }
    // It may be the API's address, added by hand or by kube-vip. The pool's filter would block it.
    return nodes.reports().values().stream()
        .filter(
            r ->
                r.interfaces().stream()
                    .flatMap(nic -> nic.addresses().stream())
                    .anyMatch(own -> own.address().equals(address)))
        .findFirst()
        .map(report -> "is on an interface of node " + report.node())
        .or(() -> within(address, cluster.serviceRanges(), "Service"));
  }

  private static Optional<String> within(IpAddress address, List<IpPrefix> ranges, String what) {
    return ranges.stream()
        .filter(range -> range.contains(address))
        .findFirst()
        .map(range -> "lies in the %s range %s".formatted(what, range));
  }
}
