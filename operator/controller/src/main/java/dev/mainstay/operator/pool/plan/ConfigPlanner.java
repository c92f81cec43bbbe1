package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.NodeStates;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.vrrp.plan.Timing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the next configuration of each pool. Use one planner for all pools of a round. */
public final class ConfigPlanner {
  private static final int HIGHEST_ID = 255;

  /** Router ids that a stored instance may not keep. An endpoint never has to give way. */
  private final Set<Integer> taken;

  /** Those that are stored for any pool. */
  private final Set<Integer> stored = new HashSet<>();

  public ConfigPlanner(List<Pool> pools, Cluster cluster) {
    taken = new HashSet<>(cluster.routerIds());
    pools.forEach(pool -> pool.instances().forEach(instance -> stored.add(instance.routerId())));
  }

  public PoolConfig next(PoolCapacity capacity, PoolSlot slot, List<PoolConfig.Use> uses) {
    PoolNodes nodes = capacity.nodes();
    int interval = timing(nodes).advertisementMillis();
    if (capacity.pool().borrows()) {
      return new PoolConfig(slot, interval, List.of(), List.of(), List.of());
    }
    var membership = Membership.next(nodes);
    Set<IpAddress> addresses = new TreeSet<>(capacity.prepared());
    uses.forEach(use -> addresses.add(use.address()));
    List<Instance> instances = new ArrayList<>();
    for (IpAddress address : addresses) {
      Optional<Instance> old = capacity.pool().config().flatMap(config -> config.instance(address));
      List<PoolMember> seats =
          membership.members().stream()
              .flatMap(node -> seat(nodes, node, address, old).stream())
              .map(
                  seat ->
                      new PoolMember(
                          seat.node(),
                          seat.nic(),
                          seat.source(),
                          joins(seat.node(), old, capacity.pool(), membership)))
              .toList();
      routerId(old).ifPresent(id -> instances.add(new Instance(address, id, seats)));
    }
    Set<String> seated =
        instances.stream()
            .flatMap(i -> i.seats().stream())
            .map(PoolMember::node)
            .collect(Collectors.toSet());
    List<String> speakers = membership.speakers().stream().filter(seated::contains).toList();
    return new PoolConfig(
        slot,
        interval,
        speakers,
        instances,
        uses,
        NodeStates.NONE,
        capacity.claimed(),
        capacity.pool().spec().failover().detectsPartialFailures());
  }

  /**
   * A speaker that gets a seat in a running instance, for example with its first IPv6 address,
   * joins that instance in two steps too.
   */
  private static boolean joins(
      String node, Optional<Instance> old, Pool pool, Membership membership) {
    return old.isPresent()
        && pool.speakers().contains(node)
        && old.get()
            .seat(node)
            .map(seat -> seat.joining() && !membership.introduced())
            .orElse(true);
  }

  /**
   * A node that is down, or whose link is, keeps its seat: the others need not reload for that. One
   * that has lost IPv6 does not, because its kernel may be unable to run such an instance.
   */
  private static Optional<PoolMember> seat(
      PoolNodes nodes, Node node, IpAddress address, Optional<Instance> old) {
    return nodes
        .placement(node, address)
        .map(place -> new PoolMember(node.name(), place.iface(), place.source()))
        .or(
            () ->
                old.flatMap(instance -> instance.seat(node.name()))
                    .filter(seat -> !nodes.hasLostIpv6(node, seat)))
        .or(() -> old.isEmpty() ? seatWhileSilent(nodes, node, address) : Optional.empty());
  }

  /** A reserve grows while a node is down, too. With a seat, it need not join when it returns. */
  private static Optional<PoolMember> seatWhileSilent(
      PoolNodes nodes, Node node, IpAddress address) {
    if (nodes.report(node).isPresent() || nodes.reports().isEmpty()) {
      return Optional.empty();
    }
    return nodes.pool().instances().stream()
        .filter(other -> other.seat(node.name()).isPresent())
        .filter(
            other ->
                Subnets.parts(nodes, AddressSet.of(List.of(address, other.address()))).size() == 1)
        .findFirst()
        .flatMap(other -> other.seat(node.name()));
  }

  /**
   * New ids count down, because those of the endpoints count up. Both families share them, so an id
   * names one instance in the cluster.
   */
  private Optional<Integer> routerId(Optional<Instance> old) {
    Optional<Integer> id =
        old.map(Instance::routerId)
            .filter(kept -> !taken.contains(kept))
            .or(
                () ->
                    Stream.iterate(HIGHEST_ID, i -> i > 0, i -> i - 1)
                        .filter(i -> !taken.contains(i) && !stored.contains(i))
                        .findFirst());
    id.ifPresent(taken::add);
    return id;
  }

  private static Timing timing(PoolNodes nodes) {
    Timing wanted =
        switch (nodes.pool().spec().failover().profile()) {
          case Fast -> Timing.FAST;
          case Balanced -> Timing.BALANCED;
          case Relaxed -> Timing.RELAXED;
        };
    Set<String> current = nodes.current();
    return wanted.next(
        nodes.pool().config().map(config -> new Timing(config.intervalMillis())).stream().toList(),
        nodes.all().stream().filter(Node::ready).map(Node::name).allMatch(current::contains));
  }
}
