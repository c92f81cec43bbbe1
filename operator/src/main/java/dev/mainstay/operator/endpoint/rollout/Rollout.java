package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.plan.Component;
import dev.mainstay.operator.endpoint.rollout.RolloutState.Pod;
import dev.mainstay.operator.endpoint.rollout.Step.Apply;
import dev.mainstay.operator.endpoint.rollout.Step.Cause;
import dev.mainstay.operator.endpoint.rollout.Step.Done;
import dev.mainstay.operator.endpoint.rollout.Step.HandOver;
import dev.mainstay.operator.endpoint.rollout.Step.ReplacePod;
import dev.mainstay.operator.endpoint.rollout.Step.Wait;
import dev.mainstay.operator.status.EndpointReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides the next step. Pure: the same snapshot gives the same step.
 *
 * <p>The order keeps the control plane reachable. HAProxy changes reach one twin on all nodes
 * before the template of the other twin changes, so each node always has a working process. A fault
 * in a new template shows on the first node. Holders come last, and hand over before their
 * keepalived is touched. While any part is unhealthy, healthy pods are not replaced.
 *
 * <p>The other nodes that run VRRP get the address of a new node before it starts VRRP, and that
 * happens only after all pods run their newest template. A node that leaves stops VRRP before its
 * pods are removed.
 */
public final class Rollout {
  private Rollout() {}

  /** Returns the first step of the list that is due. */
  public static Step next(RolloutState state) {
    return first(
        state,
        List.of(
            s -> exists(s, Component.VIP),
            s -> exists(s, Component.LB_A),
            s -> exists(s, Component.LB_B),
            Peers::lostRestored,
            Peers::takersSettled,
            Peers::leaversStopped,
            ProviderChange::conflictEnded,
            WritesWhileContested::membersIntroduced,
            Rollout::moreRemoved,
            Peers::joinersTold,
            ProviderChange::next,
            Peers::refusalsAnswered,
            Rollout::moreExist,
            // Without a holder, only a repair of these can help.
            s ->
                s.holders().isEmpty()
                    ? moreRolled(s).filter(x -> !x.isPassive())
                    : Optional.empty(),
            s -> rolled(s, Component.LB_A),
            s -> rolled(s, Component.LB_B),
            s -> rolled(s, Component.VIP),
            Rollout::moreRolled,
            Peers::leaversGone,
            WritesWhileContested::othersWait,
            Peers::membersCurrent,
            Peers::joinersStarted,
            ProviderChange::predecessorEnded,
            Adoption::managed));
  }

  /**
   * Starts agents while no agent reports. The holders are unknown then, so no existing pod is
   * replaced if a keepalived may be running somewhere.
   */
  public static Step agents(RolloutState state) {
    boolean used =
        !state.holders().isEmpty()
            || state.writtenVrrp().keySet().stream()
                .anyMatch(node -> state.ready(Component.VIP, node));
    return first(
        state,
        used
            ? List.of(s -> exists(s, Component.VIP))
            : List.of(s -> exists(s, Component.VIP), s -> rolled(s, Component.VIP)));
  }

  private static Step first(
      RolloutState state, List<Function<RolloutState, Optional<Step>>> questions) {
    for (var question : questions) {
      Optional<Step> step = question.apply(state);
      if (step.isPresent()) {
        return step.get();
      }
    }
    return new Done();
  }

  /**
   * A damaged DaemonSet is restored with its old template. New templates are rolled out later, in
   * their order.
   */
  private static Optional<Step> exists(RolloutState s, Component component) {
    String wanted = s.wantedTemplates().get(component);
    String live = s.templates().get(component);
    boolean damaged = wanted != null && wanted.equals(live) && s.damaged().contains(component);
    return wanted != null && (live == null || damaged)
        ? Optional.of(new Apply(component))
        : Optional.empty();
  }

  /**
   * Further components follow when every agent knows what it has to watch, and no keepalived has an
   * address any more.
   */
  static Optional<Step> moreExist(RolloutState s) {
    boolean known =
        !s.holds(Component.VIP)
            && s.wantedVrrp().keySet().stream()
                // A holder that is not Ready may still run keepalived.
                .filter(n -> s.up(n) || s.holders().contains(n))
                // A node that joins may have to wait until the provider has changed.
                .filter(n -> !ProviderChange.hasBegun(s) || s.writtenVrrp().containsKey(n))
                .allMatch(node -> s.runs(node, s.writtenVrrp().getOrDefault(node, "")));
    return s.more().stream()
        .filter(component -> known || s.templates().containsKey(component))
        .flatMap(component -> exists(s, component).stream())
        .findFirst();
  }

  /** Such a component would keep an address that is no longer wanted, or that another one has. */
  private static Optional<Step> moreRemoved(RolloutState s) {
    return s.wantedVrrp().isEmpty()
        ? Optional.empty()
        : s.templates().keySet().stream()
            .filter(c -> c.further() && !s.holds(c))
            .sorted()
            .findFirst()
            .map(Step.Remove::new);
  }

  /** A hand-over comes last, because only a node with all its newest pods can be the target. */
  static Optional<Step> moreRolled(RolloutState s) {
    List<Step> steps =
        s.more().stream()
            .filter(component -> s.templates().containsKey(component))
            .flatMap(component -> rolled(s, component).stream())
            .toList();
    return steps.stream()
        .filter(step -> !(step instanceof HandOver))
        .findFirst()
        .or(() -> steps.stream().findFirst());
  }

  /** Replaces one pod at a time. A pod that does not come back stops the roll-out. */
  private static Optional<Step> rolled(RolloutState s, Component component) {
    String wanted = s.wantedTemplates().get(component);
    if (wanted == null) {
      return Optional.empty();
    }
    List<String> up =
        s.nodes().keySet().stream()
            .filter(node -> s.up(node) && s.runsOn(node, component))
            .sorted(s.holdersLast())
            .toList();
    if (!wanted.equals(s.templates().get(component))) {
      // After this step every new pod gets the new template. So the other load balancer has to work
      // on all nodes first.
      Optional<Step> unproven =
          component.equals(Component.LB_B) ? unproven(s, Component.LB_A, up) : Optional.empty();
      return unproven.or(() -> Optional.of(new Apply(component)));
    }
    for (String node : up) {
      Optional<Pod> pod = s.pod(component, node);
      if (pod.isEmpty() || (!outdated(pod.get(), wanted) && !pod.get().ready())) {
        return Optional.of(PodOutage.of(s, component, node));
      }
    }
    List<Pod> outdated =
        up.stream()
            .flatMap(n -> s.pod(component, n).stream())
            .filter(p -> outdated(p, wanted))
            .toList();
    if (outdated.isEmpty()) {
      return Optional.empty();
    }
    // This check also applies if the next pod is out. That pod may soon be back, and the new
    // template may be faulty.
    Optional<Step> unproven = unproven(s, component, up);
    if (unproven.isPresent()) {
      return unproven;
    }
    Optional<Pod> out = outdated.stream().filter(p -> isOut(s, p)).findFirst();
    if (out.isPresent()) {
      return out.map(Rollout::replaced);
    }
    // Pods that do not work come first, because the new template may repair them and the other pods
    // wait for them.
    Pod next =
        outdated.stream()
            .filter(p -> !works(s, p) && !s.holders().contains(p.node()))
            .findFirst()
            .orElse(outdated.getFirst());
    return (s.holds(component) ? keepVrrp(s, next) : keepTwin(s, next, up))
        .or(() -> Optional.of(replaced(next)));
  }

  private static boolean outdated(Pod pod, String wanted) {
    return !pod.template().equals(wanted);
  }

  /**
   * Whether this pod can be deleted without losing service. A node that does not report may still
   * hold an address, and a holder that is not ready still serves.
   */
  private static boolean isOut(RolloutState s, Pod pod) {
    if (!s.holds(pod.component())) {
      return !pod.ready();
    }
    boolean holds = s.holders().contains(pod.node()) && !others(s, pod.node()).isEmpty();
    return !holds && (!pod.ready() || (s.heard(pod.node()) && !works(s, pod)));
  }

  private static boolean works(RolloutState s, Pod pod) {
    return (s.holds(pod.component()) && s.writtenVrrp().containsKey(pod.node()))
        ? s.participates(pod.node())
        : pod.ready();
  }

  private static Step replaced(Pod pod) {
    return new ReplacePod(pod.component(), pod.node(), pod.name());
  }

  /** Waits for a pod that has the new template and has not proven yet that it works. */
  private static Optional<Step> unproven(RolloutState s, Component component, List<String> up) {
    String template = s.templates().get(component);
    return up.stream()
        .filter(
            n ->
                s.pod(component, n)
                    .filter(p -> p.template().equals(template) && !p.proven())
                    .isPresent())
        .findFirst()
        .map(n -> PodOutage.of(s, component, n));
  }

  /**
   * Checks whether this load balancer may be replaced: its twin must serve, and no other pod may be
   * out.
   */
  private static Optional<Step> keepTwin(RolloutState s, Pod pod, List<String> up) {
    // Whoever leaves kube-vip may do so because it does not work.
    boolean leaves =
        pod.component().equals(Component.VIP) && ProviderChange.predecessorEnded(s).isPresent();
    for (String node : up) {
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
          && s.writtenVrrp().containsKey(node)
          && !s.participates(node)) {
        return Optional.of(PodOutage.of(s, s.mover(node), node));
      }
    }
    return leaves ? Optional.empty() : doubt(s);
  }

  /**
   * Checks whether this keepalived may be replaced: every other member must be able to take over,
   * and this node must not hold an address.
   */
  private static Optional<Step> keepVrrp(RolloutState s, Pod pod) {
    List<String> others = others(s, pod.node());
    Optional<Step> out =
        others.stream()
            .filter(n -> !s.participates(n))
            .findFirst()
            .map(n -> s.up(n) ? PodOutage.of(s, s.mover(n), n) : down(n, pod));
    return out.or(() -> doubt(s))
        .or(
            () ->
                s.holders().contains(pod.node()) && !others.isEmpty()
                    ? Optional.of(new HandOver(pod.node(), Cause.ROLL_OUT))
                    : Optional.empty());
  }

  /** The other members. */
  private static List<String> others(RolloutState s, String node) {
    return s.writtenVrrp().keySet().stream()
        .filter(n -> s.wantedVrrp().containsKey(n) && !n.equals(node))
        .sorted()
        .toList();
  }

  private static Step down(String node, Pod pod) {
    return new Wait(
        EndpointReason.WAITING_FOR_KEEPALIVED,
        "Node %s is not Ready, so keepalived of node %s is not replaced: one less could take over."
                .formatted(node, pod.node())
            + " Repair node %s, or delete its Node if it is gone for good.".formatted(node));
  }

  private static Optional<Step> doubt(RolloutState s) {
    return s.doubt().isEmpty()
        ? Optional.empty()
        : Optional.of(new Wait(EndpointReason.WAITING_FOR_HOLDER, s.doubt()));
  }
}
