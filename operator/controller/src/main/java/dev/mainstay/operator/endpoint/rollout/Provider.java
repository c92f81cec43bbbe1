package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The program that moves the virtual IPs between the nodes. Everything that depends on it is behind
 * this interface. Other code asks only whether the addresses are announced by BGP ({@code
 * spec.routed()}).
 */
public interface Provider {
  /** During a change, the nodes have different providers. */
  interface OfNode {
    /** The one for which a node's configuration with this text was written. */
    Provider of(ControlPlaneEndpointSpec spec, String config);
  }

  /** The name of the program, for messages. */
  String name();

  /** The same as the first word of a cause in the status. */
  String cause();

  /** Whether the operator gives back the Leases that it took to end this provider. */
  default boolean getsLeasesBack() {
    return false;
  }

  /** Whether an address can stay on its holder when the endpoint is removed. */
  default boolean canLeaveAddress() {
    return false;
  }

  /** Whether it can do what the spec asks for. */
  default Verdict mayServe(EndpointFacts facts) {
    return new Verdict.Allow();
  }

  /** By node, the configuration that its agent reads. */
  Map<String, String> texts(EndpointFacts facts, EndpointPlan plan);

  /** The DaemonSets that only this provider has. {@code texts}: of {@link #texts}. */
  default Map<Component, Workload> workloads(
      EndpointPlan plan, Map<String, String> texts, ChildSettings settings) {
    return Map.of();
  }

  /**
   * Components whose pods have the virtual IPs, with the nodes on which they run. A node hands its
   * addresses over before such a pod is replaced.
   */
  Map<Component, Set<String>> holding(
      EndpointFacts facts, EndpointPlan plan, Map<String, String> texts);

  /**
   * A step that gives an address back to its clients, where the program does not do that by itself.
   * It comes before the steps of a roll-out.
   */
  default Optional<RolloutStep> repair(
      EndpointFacts facts, EndpointPlan plan, RolloutState state, LeaseFaults faults) {
    return Optional.empty();
  }

  /**
   * Makes the old holder of a planned switchover give the addresses up, once the new one answers
   * for them. Empty if that needs no step.
   */
  default Optional<RolloutStep> release(String endpoint, RolloutState state, SwitchoverRun run) {
    return Optional.empty();
  }
}
