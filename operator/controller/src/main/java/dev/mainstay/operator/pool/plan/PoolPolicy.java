package dev.mainstay.operator.pool.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.VirtualIPStatus;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.status.PoolReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks each pool, and says what it offers. A stalled pool keeps what it has and gives nothing,
 * unless the nodes only lack one of its two families.
 */
public final class PoolPolicy {
  /** Name of the chart's ValidatingAdmissionPolicy, and of its binding. */
  public static final String ADMISSION_POLICY = "mainstay-reserved-ports";

  /** In all pools. Each needs one of VRRP's 255 router ids, as do reserves and endpoints. */
  public static final int MOST_IN_USE = 192;

  private final List<Pool> pools;
  private final Cluster cluster;
  private final List<PoolCapacity> capacities = new ArrayList<>();
  private final int used;
  private final Reserve reserve;

  private PoolPolicy(List<PoolNodes> all, Cluster cluster) {
    this.pools = all.stream().map(PoolNodes::pool).toList();
    this.cluster = cluster;
    this.used =
        pools.stream().filter(p -> !p.borrows()).mapToInt(p -> p.ledger().used().size()).sum();
    this.reserve = new Reserve(all, used);
  }

  /** {@code all}: oldest pool first, which wins if two want the same. */
  public static List<PoolCapacity> capacities(List<PoolNodes> all, Cluster cluster) {
    var policy = new PoolPolicy(all, cluster);
    for (PoolNodes nodes : all) {
      policy.capacities.add(nodes.pool().borrows() ? policy.borrowed(nodes) : policy.ranges(nodes));
    }
    return List.copyOf(policy.capacities);
  }

  private PoolCapacity ranges(PoolNodes nodes) {
    Pool pool = nodes.pool();
    Ranges ranges = Ranges.of(pool.spec().addresses());
    AddressSet named = ranges.addresses().minus(Subnets.reserved(nodes));
    Overlaps overlaps = Overlaps.of(nodes, named, capacities, pools, cluster);
    AddressSet listed = named.minus(AddressSet.of(overlaps.skipped().keySet()));
    Optional<Problem> fault =
        unreadable(pool)
            .or(
                () ->
                    ranges
                        .mistake()
                        .map(mistake -> problem(pool, PoolReason.INVALID_RANGE, mistake)))
            .or(() -> overlap(pool, overlaps))
            .or(() -> noSlot(nodes))
            .or(() -> noNodes(nodes))
            .or(() -> ipvs(nodes));
    AddressSet outside = Subnets.outside(nodes, listed);
    Optional<Problem> problem =
        fault.or(
            () ->
                outside.stream()
                    .findAny()
                    .map(
                        _ ->
                            problem(
                                pool,
                                PoolReason.ADDRESS_OUTSIDE_SUBNET,
                                Subnets.explain(nodes, outside))));
    AddressSet open =
        AddressSet.union(
            Stream.of(Family.values())
                .filter(family -> fault.isEmpty() && !pool.deleted() && !outside.has(family))
                .map(ranges.addresses()::only));
    AddressSet working = listed.within(open);
    AddressSet lost = overlaps.addresses();
    Predicate<IpAddress> keeps = address -> !cluster.virtualIps().containsKey(address);
    AddressSet kept =
        AddressSet.of(
            pool.instances().stream().map(PoolConfig.Instance::address).filter(keeps).toList());
    AddressSet claimed = Overlaps.storedRanges(pool);
    if (ranges.mistake().isEmpty()) {
      kept = listed.within(kept).minus(lost);
      claimed = ranges.addresses().within(open.plus(claimed)).minus(lost);
    }
    return new PoolCapacity(
        nodes,
        listed,
        overlaps.skipped(),
        claimed,
        MOST_IN_USE - used + pool.ledger().used().size(),
        reserve.next(nodes, kept, working),
        // The nodes look for foreign owners while they join.
        pool.speakers().isEmpty() ? AddressSet.EMPTY : working,
        problem,
        Optional.empty(),
        keeps);
  }

  private PoolCapacity borrowed(PoolNodes nodes) {
    Pool pool = nodes.pool();
    Optional<ControlPlaneEndpoint> found = cluster.endpoint(pool);
    if (found.isEmpty()) {
      var missing =
          problem(
              pool,
              PoolReason.ENDPOINT_NOT_FOUND,
              "spec.controlPlaneEndpoint names %s, and there is no such ControlPlaneEndpoint."
                      .formatted(pool.spec().controlPlaneEndpoint())
                  + " Name one of: kubectl get controlplaneendpoints");
      return PoolCapacity.borrowed(
          nodes,
          AddressSet.EMPTY,
          AddressSet.EMPTY,
          Optional.of(missing),
          Optional.empty(),
          _ -> false);
    }
    ControlPlaneEndpoint endpoint = found.get();
    AddressSet listed = AddressSet.of(Cluster.addresses(endpoint));
    Optional<Problem> danger = unguarded(pool).or(() -> ipvs(nodes));
    Optional<Problem> problem =
        danger
            .or(() -> unreadable(pool))
            .or(() -> overlap(pool, Overlaps.of(nodes, listed, capacities, pools, cluster)))
            .or(() -> noSlot(nodes));
    // Only its agent can tell that a node has no IPVS.
    boolean checked =
        !nodes.reports().isEmpty()
            && nodes.selected().stream()
                .filter(Node::ready)
                .allMatch(n -> nodes.report(n).isPresent());
    List<IpAddress> held =
        IpAddress.parseAll(
            Cluster.served(endpoint).stream()
                .filter(vip -> vip.holder() != null)
                .map(VirtualIPStatus::address)
                .toList());
    return PoolCapacity.borrowed(
        nodes,
        listed,
        problem.isEmpty() && !pool.deleted() && checked ? AddressSet.of(held) : AddressSet.EMPTY,
        problem,
        Optional.of(ReservedPorts.of(endpoint, cluster)),
        address -> danger.isEmpty() && listed.contains(address));
  }

  private static Optional<Problem> unreadable(Pool pool) {
    return pool.unreadable().map(message -> new Problem(PoolReason.SPEC_UNREADABLE, message));
  }

  private Optional<Problem> unguarded(Pool pool) {
    return when(
        !cluster.guarded(),
        pool,
        PoolReason.POLICY_MISSING,
        "ValidatingAdmissionPolicy %s or its binding is missing or does not deny, so an edit of a"
                .formatted(ADMISSION_POLICY)
            + " Service could take the API's port. Apply the chart again.");
  }

  private Optional<Problem> ipvs(PoolNodes nodes) {
    List<String> found =
        nodes.reports().values().stream().filter(PoolReport::ipvs).map(PoolReport::node).toList();
    return when(
        !found.isEmpty() || (nodes.pool().borrows() && cluster.ipvs()),
        nodes.pool(),
        PoolReason.IPVS_MODE,
        "kube-proxy runs in IPVS mode (%s), which puts each address of a Service on every node. Set"
                .formatted(
                    found.isEmpty()
                        ? "ConfigMap kube-system/kube-proxy"
                        : "interface kube-ipvs0 on " + Problem.some(found))
            + " its mode to iptables or nftables, restart it, and run on each node: ip link delete"
            + " kube-ipvs0");
  }

  private static Optional<Problem> overlap(Pool pool, Overlaps overlaps) {
    String field = pool.borrows() ? "spec.controlPlaneEndpoint" : "spec.addresses";
    String remedy =
        pool.borrows()
            ? "Delete one of the two pools."
            : "Remove %s from the pool, or stop using it elsewhere."
                .formatted(Problem.some(overlaps.addresses().entries()));
    return overlaps.conflicts().stream()
        .findFirst()
        .map(
            first ->
                "%s has %s, which %s. %s"
                    .formatted(field, first.addresses().first(), first.owner(), remedy))
        .map(text -> problem(pool, PoolReason.ADDRESS_OVERLAP, text));
  }

  private static Optional<Problem> noSlot(PoolNodes nodes) {
    return when(
        nodes.slot().isEmpty(),
        nodes.pool(),
        PoolReason.NO_SLOT,
        "each pool needs a port of its own, and all %d are in use. Add the addresses to another"
                .formatted(PoolSlot.COUNT)
            + " pool, or delete one.");
  }

  private static Optional<Problem> noNodes(PoolNodes nodes) {
    return when(
        nodes.selected().isEmpty(),
        nodes.pool(),
        PoolReason.NO_NODES,
        "spec.nodeSelector %s matches no node. Correct it, or label the nodes."
            .formatted(nodes.pool().selectorText()));
  }

  private static Optional<Problem> when(boolean wrong, Pool pool, PoolReason reason, String text) {
    return wrong ? Optional.of(problem(pool, reason, text)) : Optional.empty();
  }

  private static Problem problem(Pool pool, PoolReason reason, String text) {
    return new Problem(reason, pool.subject() + ": " + text);
  }
}
