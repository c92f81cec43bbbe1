package dev.mainstay.operator.endpoint.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.VrrpPlan;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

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
    var request =
        new VrrpPlan.Request(
            SpecValues.virtualIps(spec),
            (node, vip) -> SpecValues.placement(spec, node, vip),
            spec.haproxyKeepalived().virtualRouterId(),
            spec.failover().preempt());
    VrrpPlan vrrp = VrrpPlan.of(request, placed, previous, gone, foreignRouterIds);
    return new EndpointPlan(
        endpoint,
        spec,
        previous.slot(),
        placed.stream()
            .map(n -> new Backend(n.name(), Objects.requireNonNull(n.address()), apiPort))
            .toList(),
        vrrp.instances(),
        vrrp.allocation());
  }
}
