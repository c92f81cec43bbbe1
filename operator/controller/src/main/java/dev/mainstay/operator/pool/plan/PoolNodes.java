package dev.mainstay.operator.pool.plan;

import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.net.Ipv6Advice;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.Placement;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the agents of a pool run, and what they say.
 *
 * @param slot empty if all are in use
 * @param selected the nodes that the pool has chosen, by name
 * @param leaving other nodes that still have a seat
 * @param reports by node; without those that do not answer
 */
public record PoolNodes(
    Pool pool,
    Optional<PoolSlot> slot,
    List<Node> selected,
    List<Node> leaving,
    Map<String, PoolReport> reports) {
  /**
   * Each node adds packets, and with close priorities two backups would take over at the same time.
   */
  public static final int MOST = 8;

  /**
   * For all pools, in the same order and without reports. Of the {@code chosen} names, the first
   * eight count that the selector matches.
   */
  public static List<PoolNodes> of(
      List<Pool> pools, Cluster cluster, Function<Pool, List<String>> chosen) {
    Map<String, PoolSlot> slots = new HashMap<>();
    List<Function<Pool, Stream<PoolSlot>>> choices =
        List.of(
            pool -> pool.config().map(PoolConfig::slot).stream(),
            pool -> allSlots().filter(slot -> shows(pool, slot)),
            pool -> allSlots().filter(slot -> slot.statusPort() != cluster.pagePort()));
    for (var choice : choices) {
      for (Pool pool : pools) {
        choice
            .apply(pool)
            .filter(slot -> !slots.containsValue(slot))
            .findFirst()
            .ifPresent(slot -> slots.putIfAbsent(pool.name(), slot));
      }
    }
    return pools.stream()
        .map(
            pool ->
                of(pool, Optional.ofNullable(slots.get(pool.name())), cluster, chosen.apply(pool)))
        .toList();
  }

  private static PoolNodes of(
      Pool pool, Optional<PoolSlot> slot, Cluster cluster, List<String> chosen) {
    Set<String> members = pool.members();
    List<Node> selected =
        cluster.matching(pool).stream()
            .filter(node -> chosen.contains(node.name()))
            .sorted(Comparator.comparingInt(node -> chosen.indexOf(node.name())))
            .limit(MOST)
            .sorted(Comparator.comparing(Node::name))
            .toList();
    List<Node> leaving =
        cluster.nodes().stream()
            .filter(node -> members.contains(node.name()) && !selected.contains(node))
            .sorted(Comparator.comparing(Node::name))
            .toList();
    return new PoolNodes(pool, slot, selected, leaving, Map.of());
  }

  private static Stream<PoolSlot> allSlots() {
    return IntStream.range(0, PoolSlot.COUNT).mapToObj(PoolSlot::new);
  }

  /** The status still has the port when somebody has deleted the ConfigMap. */
  private static boolean shows(Pool pool, PoolSlot slot) {
    return pool.status().map(AddressPoolStatus::statusPort).equals(Optional.of(slot.statusPort()));
  }

  public PoolNodes with(Map<String, PoolReport> heard) {
    return new PoolNodes(pool, slot, selected, leaving, new TreeMap<>(heard));
  }

  /** The nodes that run a pod. */
  public List<Node> all() {
    return Stream.concat(selected.stream(), leaving.stream()).toList();
  }

  public Optional<PoolReport> report(Node node) {
    return Optional.ofNullable(reports.get(node.name()));
  }

  /** Whether neither its kubelet nor its agent answers. */
  boolean isDown(Node node) {
    return !node.ready() && report(node).isEmpty();
  }

  /** Names of the nodes that have a seat, and may hold addresses once all others know them. */
  public List<String> joining() {
    return seated()
        .filter(node -> !isDown(node))
        .map(Node::name)
        .filter(name -> !pool.speakers().contains(name))
        .toList();
  }

  /** Names of the nodes that keep their seat while they are down, so that no other can join. */
  public List<String> downWithSeat() {
    return seated().filter(this::isDown).map(Node::name).toList();
  }

  private Stream<Node> seated() {
    Set<String> members = pool.members();
    return selected.stream().filter(node -> members.contains(node.name()));
  }

  /** Names of the nodes that report that they run the stored configuration. */
  public Set<String> current() {
    String hash = pool.config().map(config -> ConfigHash.of(config.text())).orElse("none");
    return reports.keySet().stream()
        .filter(node -> Objects.requireNonNull(reports.get(node)).configHash().equals(hash))
        .collect(Collectors.toSet());
  }

  /** Where the node would have the address; empty if it has no such place, or does not report. */
  Optional<Placement> placement(Node node, IpAddress address) {
    Optional<NodeFacts.AgentFacts> agent =
        report(node)
            .map(
                report ->
                    report.interfaces().stream()
                        .map(n -> new NodeFacts.Nic(n.name(), n.addresses(), n.unstable()))
                        .toList())
            .map(nics -> new NodeFacts.AgentFacts(nics, List.of()));
    return Placement.of(
        new NodeFacts(node.name(), node.internalIps(), node.cordoned(), agent),
        new VirtualAddress(0, address, pool.spec().iface(), null),
        List.of(address));
  }

  /** The reported interfaces of a node on which the pool may put addresses. */
  private Stream<PoolReport.Nic> nics(Node node) {
    String iface = pool.spec().iface();
    return report(node).stream()
        .flatMap(report -> report.interfaces().stream())
        .filter(nic -> iface == null || iface.equals(nic.name()));
  }

  /**
   * Why the node cannot send VRRP for an IPv6 address, if the cause lies in its own IPv6 addresses.
   */
  public Optional<String> ipv6Lack(Node node, IpAddress address) {
    if (address.family() != Family.IPV6
        || nics(node).findAny().isEmpty()
        || placement(node, address).isPresent()) {
      return Optional.empty();
    }
    List<IpPrefix> own = nics(node).flatMap(PoolNodes::ipv6).toList();
    if (own.isEmpty()) {
      return Optional.of("has no IPv6 address, only link-local ones, or " + Ipv6Advice.TURNED_OFF);
    }
    return pool.spec().iface() != null || own.stream().anyMatch(prefix -> prefix.contains(address))
        ? Optional.of("has only temporary, tentative or deprecated IPv6 addresses in that network")
        : Optional.empty();
  }

  /**
   * Whether the node reports that the interface of an IPv6 seat is up, and has no IPv6 any more.
   */
  boolean hasLostIpv6(Node node, PoolConfig.PoolMember seat) {
    return seat.source().family() == Family.IPV6
        && nics(node)
            .anyMatch(nic -> nic.name().equals(seat.nic()) && ipv6(nic).findAny().isEmpty());
  }

  private static Stream<IpPrefix> ipv6(PoolReport.Nic nic) {
    return nic.addresses().stream().filter(prefix -> prefix.address().family() == Family.IPV6);
  }

  /** The nodes' own addresses with the lengths of their subnets. */
  Stream<IpPrefix> subnets() {
    return reports.values().stream()
        .flatMap(report -> report.interfaces().stream())
        .flatMap(nic -> nic.addresses().stream())
        .filter(prefix -> !prefix.isHost());
  }

  /** Whether a node reports that it has the address. */
  public boolean hold(IpAddress address) {
    return reports.values().stream()
        .flatMap(report -> report.address(address).stream())
        .anyMatch(entry -> entry.state() == PoolReport.State.HOLDS);
  }

  /** By address, the hardware address of a machine that has it and is no node of the pool. */
  public Map<IpAddress, String> foreign() {
    Map<IpAddress, String> foreign = new HashMap<>();
    reports.values().stream()
        .flatMap(report -> report.addresses().stream())
        .filter(entry -> entry.state() == PoolReport.State.FOREIGN)
        .forEach(entry -> foreign.putIfAbsent(entry.address(), entry.detail()));
    return foreign;
  }
}
