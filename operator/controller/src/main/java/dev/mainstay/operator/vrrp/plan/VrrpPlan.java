package dev.mainstay.operator.vrrp.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Allocation.VrrpMember;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Which nodes may hold which address, and with which numbers. Equal inputs give equal plans.
 *
 * @param allocation to be stored, and passed to the next plan
 * @param instances one for each address, in the order of the request
 */
public record VrrpPlan(Allocation allocation, List<Instance> instances) {
  /**
   * What a resource asks for.
   *
   * @param placement of an address on a node; empty if the node cannot hold it
   * @param firstRouterId the search for a free router id starts here, 1 to 255
   * @param preempt whether a node takes an address from one with a lower priority
   */
  public record Request(
      List<VirtualAddress> addresses,
      BiFunction<NodeFacts, VirtualAddress, Optional<Placement>> placement,
      int firstRouterId,
      boolean preempt) {}

  /** {@code candidates}: nodes that may hold the address, highest priority first, ready or not. */
  public record Instance(IpAddress address, int routerId, List<Candidate> candidates) {
    public Instance {
      candidates = List.copyOf(candidates);
    }

    public Optional<Candidate> candidate(String node) {
      return candidates.stream().filter(candidate -> candidate.node().equals(node)).findFirst();
    }

    /** The source addresses of the other candidates. */
    public List<IpAddress> peers(Candidate self) {
      return candidates.stream()
          .filter(other -> !other.equals(self))
          .map(Candidate::source)
          .toList();
    }
  }

  /**
   * One node's place in an instance.
   *
   * @param source address of the node on that interface, from which it sends VRRP
   * @param priority 1 to 254, unique in the instance
   * @param preempts whether it takes the address from a node with a lower priority
   */
  public record Candidate(
      String node, String iface, IpAddress source, int priority, boolean preempts) {}

  /**
   * Makes the plan for these nodes. The other parameters are those of {@link Allocation#extend}.
   */
  public static VrrpPlan of(
      Request request,
      List<NodeFacts> nodes,
      Allocation previous,
      Collection<String> gone,
      Collection<Integer> foreignRouterIds) {
    Map<IpAddress, Map<String, Placement>> wanted = new LinkedHashMap<>();
    Map<IpAddress, String> preferred = new HashMap<>();
    for (var vip : request.addresses()) {
      Map<String, Placement> places = new TreeMap<>();
      Allocation.Instance before = previous.instances().get(vip.address());
      for (NodeFacts node : nodes) {
        VrrpMember seat = before == null ? null : before.seats().get(node.name());
        request
            .placement()
            .apply(node, vip)
            .ifPresent(place -> places.put(node.name(), place.keeping(node, seat)));
      }
      wanted.put(vip.address(), places);
      if (vip.preferredNode() != null) {
        preferred.put(vip.address(), vip.preferredNode());
      }
    }
    var wishes = new Allocation.Wishes(preferred, request.firstRouterId());
    Allocation allocation = previous.extend(wanted, gone, foreignRouterIds, wishes);
    return new VrrpPlan(allocation, instances(request, nodes, allocation));
  }

  private static List<Instance> instances(
      Request request, List<NodeFacts> nodes, Allocation allocation) {
    Map<String, NodeFacts> selected =
        nodes.stream().collect(Collectors.toMap(NodeFacts::name, n -> n));
    List<Instance> result = new ArrayList<>();
    for (var vip : request.addresses()) {
      Allocation.Instance instance = allocation.instances().get(vip.address());
      if (instance == null) {
        continue;
      }
      List<Candidate> candidates = new ArrayList<>();
      for (Map.Entry<String, VrrpMember> seat : instance.seats().entrySet()) {
        NodeFacts node = selected.get(seat.getKey());
        if (node != null && node.address() != null) {
          candidates.add(
              new Candidate(
                  node.name(),
                  seat.getValue().iface(),
                  // An older version stored seats without a source, and used this address.
                  Objects.requireNonNullElse(seat.getValue().source(), node.address()),
                  seat.getValue().priority(),
                  // A cordoned node may not take back the address that it handed over.
                  request.preempt() && !node.cordoned()));
        }
      }
      candidates.sort(Comparator.comparingInt(Candidate::priority).reversed());
      result.add(new Instance(vip.address(), instance.routerId(), candidates));
    }
    return result;
  }
}
