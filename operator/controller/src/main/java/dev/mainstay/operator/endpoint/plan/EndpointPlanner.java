package dev.mainstay.operator.endpoint.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.endpoint.plan.Allocation.Seat;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Candidate;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Instance;
import dev.mainstay.operator.protocol.net.IpAddress;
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
import java.util.stream.Collectors;

/** Turns spec and facts into a plan. Pure: no clock, client or log. */
public final class EndpointPlanner {
  private EndpointPlanner() {}

  /**
   * Makes the plan. Nodes that are not Ready keep their place. If one of them was left out, the
   * configurations of all others would change.
   *
   * @param nodes 0 to 64 selected nodes, ready or not, in any order
   * @param apiPort port of the API servers
   * @param previous what was allocated before
   * @param gone nodes that the API server itself said do not exist any more
   * @param foreignRouterIds router ids of other resources
   */
  public static EndpointPlan plan(
      String endpoint,
      ControlPlaneEndpointSpec spec,
      List<NodeFacts> nodes,
      int apiPort,
      Allocation previous,
      Collection<String> gone,
      Collection<Integer> foreignRouterIds) {
    List<NodeFacts> placed =
        nodes.stream()
            .filter(n -> n.address() != null)
            .sorted(Comparator.comparing(NodeFacts::name))
            .toList();
    Map<IpAddress, Map<String, Placement>> wanted = new LinkedHashMap<>();
    Map<IpAddress, String> preferred = new HashMap<>();
    for (var vip : VirtualAddress.of(spec)) {
      Map<String, Placement> places = new TreeMap<>();
      for (NodeFacts node : placed) {
        Placement.of(spec, node, vip).ifPresent(place -> places.put(node.name(), place));
      }
      wanted.put(vip.address(), places);
      if (vip.preferredNode() != null) {
        preferred.put(vip.address(), vip.preferredNode());
      }
    }
    var wishes = new Allocation.Wishes(preferred, spec.haproxyKeepalived().virtualRouterId());
    Allocation allocation = previous.extend(wanted, gone, foreignRouterIds, wishes);
    return new EndpointPlan(
        endpoint,
        spec,
        allocation.slot(),
        placed.stream().map(n -> new Backend(n.name(), address(n), apiPort)).toList(),
        instances(spec, placed, allocation),
        allocation);
  }

  private static List<Instance> instances(
      ControlPlaneEndpointSpec spec, List<NodeFacts> nodes, Allocation allocation) {
    Map<String, NodeFacts> selected =
        nodes.stream().collect(Collectors.toMap(NodeFacts::name, n -> n));
    List<Instance> result = new ArrayList<>();
    for (var vip : VirtualAddress.of(spec)) {
      Allocation.Instance instance = allocation.instances().get(vip.address());
      if (instance == null) {
        continue;
      }
      List<Candidate> candidates = new ArrayList<>();
      for (Map.Entry<String, Seat> seat : instance.seats().entrySet()) {
        NodeFacts node = selected.get(seat.getKey());
        if (node != null) {
          candidates.add(
              new Candidate(
                  node.name(),
                  seat.getValue().iface(),
                  // An older version stored seats without a source, and used this address.
                  Objects.requireNonNullElse(seat.getValue().source(), address(node)),
                  seat.getValue().priority(),
                  // A cordoned node may not take back the address that it handed over.
                  spec.failover().preempt() && !node.cordoned()));
        }
      }
      candidates.sort(Comparator.comparingInt(Candidate::priority).reversed());
      result.add(new Instance(vip.address(), instance.routerId(), candidates));
    }
    return result;
  }

  private static IpAddress address(NodeFacts node) {
    return Optional.ofNullable(node.address()).orElseThrow();
  }
}
