package dev.mainstay.operator.endpoint.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Timing;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What should run, before anything is rendered. Immutable; equal inputs give equal plans.
 *
 * @param spec settings of the daemons
 * @param backends the API servers, one per selected node with an address, by name
 * @param instances one per virtual IP, in the order of the spec
 * @param kubeletNeedsAddress whether a node cannot start its pods without a virtual IP
 */
public record EndpointPlan(
    String endpoint,
    ControlPlaneEndpointSpec spec,
    int slot,
    List<Backend> backends,
    List<Instance> instances,
    Allocation allocation,
    boolean kubeletNeedsAddress) {
  public EndpointPlan {
    backends = List.copyOf(backends);
    instances = List.copyOf(instances);
  }

  public EndpointPlan(
      String endpoint,
      ControlPlaneEndpointSpec spec,
      int slot,
      List<Backend> backends,
      List<Instance> instances,
      Allocation allocation) {
    this(endpoint, spec, slot, backends, instances, allocation, false);
  }

  public EndpointPlan withKubeletNeedsAddress(boolean needs) {
    return new EndpointPlan(endpoint, spec, slot, backends, instances, allocation, needs);
  }

  /** Port that clients use. */
  public int port() {
    return spec.port();
  }

  /** The timing of the profile; {@link Timing#next} says how to get there. */
  public Timing timing() {
    return SpecValues.timing(spec.failover().profile());
  }

  /** One API server. */
  public record Backend(String name, IpAddress address, int port) {}

  /** Names of the nodes that run VRRP in this plan. */
  public Set<String> candidates() {
    return instances.stream()
        .flatMap(instance -> instance.candidates().stream())
        .map(Candidate::node)
        .collect(Collectors.toUnmodifiableSet());
  }
}
