package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.PodOutage;
import dev.mainstay.operator.vrrp.rollout.PodReplacement;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.Optional;

/** Replaces the pods of an endpoint so that each node keeps a working load balancer. */
final class HaproxyRollout {
  private HaproxyRollout() {}

  /** As {@link PodReplacement#next}. */
  static Optional<RolloutStep> next(RolloutState s, Component component) {
    Optional<RolloutStep> step = PodReplacement.next(s, component, pod -> keepTwin(s, pod));
    // After this step every new pod gets the new template. So the other load balancer has to work
    // on all nodes first.
    return step.equals(Optional.of(new RolloutStep.Apply(Component.LB_B)))
        ? PodReplacement.unproven(s, Component.LB_A).or(() -> step)
        : step;
  }

  /**
   * Checks whether this load balancer may be replaced: its twin must serve, and no other pod may be
   * out.
   */
  private static Optional<RolloutStep> keepTwin(RolloutState s, Pod pod) {
    // Whoever leaves kube-vip may do so because it does not work.
    boolean leaves =
        pod.component().equals(Component.VIP) && ProviderChange.predecessorEnded(s).isPresent();
    for (String node : s.running(pod.component())) {
      for (Component other : Component.COMMON) {
        boolean itself = node.equals(pod.node()) && other.equals(pod.component());
        // The kubelet may report a frozen pod as ready for some seconds. If its twin is replaced
        // then, the node has no working load balancer.
        boolean twin = node.equals(pod.node()) && other.balances() && !itself;
        if (!itself && !(twin ? s.proven(other, node) : s.ready(other, node))) {
          return Optional.of(PodOutage.of(s, other, node));
        }
      }
      if (!leaves
          && !node.equals(pod.node())
          && s.nodeConfigs().has(node)
          && !s.participates(node)) {
        return Optional.of(PodOutage.of(s, s.mover(node), node));
      }
    }
    return leaves ? Optional.empty() : PodReplacement.doubt(s);
  }
}
