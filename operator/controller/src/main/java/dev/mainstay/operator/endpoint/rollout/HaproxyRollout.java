package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.PodOutage;
import dev.mainstay.operator.vrrp.rollout.PodReplacement;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.Step;
import java.util.Optional;
import java.util.stream.Stream;

/** Replaces the pods of an endpoint so that each node keeps a working load balancer. */
final class HaproxyRollout {
  private HaproxyRollout() {}

  /**
   * A load balancer that knows only former API servers never becomes ready, so its twin would wait
   * for it for ever. It is replaced out of turn. One that is ready still serves, and waits for its
   * turn.
   */
  static Optional<Step> obsoleteReplaced(RolloutState s) {
    return Stream.of(Component.LB_A, Component.LB_B)
        .filter(s.wantedTemplates()::containsKey)
        .flatMap(c -> s.running(c).stream().flatMap(node -> s.pod(c, node).stream()))
        .filter(pod -> pod.obsolete() && !pod.ready())
        .filter(pod -> !pod.template().equals(s.wantedTemplates().get(pod.component())))
        .findFirst()
        // The wanted template is unproven, so a DaemonSet gets it early only if its own is
        // obsolete.
        .map(
            pod ->
                pod.template().equals(s.templates().get(pod.component()))
                    ? new Step.Apply(pod.component())
                    : PodReplacement.replaced(pod));
  }

  /** As {@link PodReplacement#next}. */
  static Optional<Step> next(RolloutState s, Component component) {
    Optional<Step> step = PodReplacement.next(s, component, pod -> keepTwin(s, pod));
    // After this step every new pod gets the new template. So the other load balancer has to work
    // on all nodes first.
    return step.equals(Optional.of(new Step.Apply(Component.LB_B)))
        ? PodReplacement.unproven(s, Component.LB_A).or(() -> step)
        : step;
  }

  /**
   * Checks whether this load balancer may be replaced: its twin must serve, and no other pod may be
   * out.
   */
  private static Optional<Step> keepTwin(RolloutState s, Pod pod) {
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
          && s.nodeConfigs().containsKey(node)
          && !s.participates(node)) {
        return Optional.of(PodOutage.of(s, s.mover(node), node));
      }
    }
    return leaves ? Optional.empty() : PodReplacement.doubt(s);
  }
}
