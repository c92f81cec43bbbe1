package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Apply;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Cause;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.HandOver;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.ReplacePod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Chooses the next pod of one DaemonSet to replace, or says what that has to wait for. Pure. */
public final class PodReplacement {
  private PodReplacement() {}

  /**
   * Replaces one pod at a time. A pod that does not come back stops the roll-out.
   *
   * @param guard for a working pod that has no addresses: what its replacement has to wait for
   */
  public static Optional<RolloutStep> next(
      RolloutState s, Component component, Function<Pod, Optional<RolloutStep>> guard) {
    String wanted = s.wantedTemplates().get(component);
    if (wanted == null) {
      return Optional.empty();
    }
    if (!wanted.equals(s.templates().get(component))) {
      return Optional.of(new Apply(component));
    }
    List<String> up = s.running(component);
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
    Optional<RolloutStep> unproven = unproven(s, component);
    if (unproven.isPresent()) {
      return unproven;
    }
    Optional<Pod> out = outdated.stream().filter(p -> isOut(s, p)).findFirst();
    if (out.isPresent()) {
      return out.map(PodReplacement::replaced);
    }
    // Pods that do not work come first, because the new template may repair them and the other pods
    // wait for them.
    Pod next =
        outdated.stream()
            .filter(p -> !works(s, p) && !s.holders().contains(p.node()))
            .findFirst()
            .orElse(outdated.getFirst());
    return (s.holds(component) ? keepVrrp(s, next) : guard.apply(next))
        .or(() -> Optional.of(replaced(next)));
  }

  /**
   * An old agent that refuses to start serves nothing, and the load balancers would wait for it for
   * ever. It is replaced out of turn, because the new one may accept the configuration.
   */
  static Optional<RolloutStep> refusingAgent(RolloutState s) {
    String wanted = s.wantedTemplates().getOrDefault(Component.VIP, "");
    return Peers.members(s).stream()
        .filter(node -> s.up(node) && s.refusesToStart(node))
        .flatMap(node -> s.pod(Component.VIP, node).stream())
        .filter(pod -> outdated(pod, wanted))
        .findFirst()
        .map(pod -> outOfTurn(s, pod));
  }

  /** Replaces the pod, after its DaemonSet has got the newest template. */
  public static RolloutStep outOfTurn(RolloutState s, Pod pod) {
    String wanted = s.wantedTemplates().getOrDefault(pod.component(), "");
    return wanted.equals(s.templates().get(pod.component()))
        ? replaced(pod)
        : new Apply(pod.component());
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
    return (s.holds(pod.component()) && s.nodeConfigs().has(pod.node()))
        ? s.participates(pod.node())
        : pod.ready();
  }

  public static RolloutStep replaced(Pod pod) {
    return new ReplacePod(pod.component(), pod.node(), pod.name());
  }

  /** Waits for a pod that has the new template and has not proven yet that it works. */
  public static Optional<RolloutStep> unproven(RolloutState s, Component component) {
    String template = s.templates().get(component);
    return s.running(component).stream()
        .filter(
            n ->
                s.pod(component, n)
                    .filter(p -> p.template().equals(template) && !p.proven())
                    .isPresent())
        .findFirst()
        .map(n -> PodOutage.of(s, component, n));
  }

  /**
   * Checks whether this keepalived may be replaced: every other member must be able to take over,
   * and this node must not hold an address.
   */
  private static Optional<RolloutStep> keepVrrp(RolloutState s, Pod pod) {
    List<String> others = others(s, pod.node());
    Optional<RolloutStep> out =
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
    return s.nodeConfigs().nodes().stream()
        .filter(n -> s.wantedConfigs().has(n) && !n.equals(node))
        .sorted()
        .toList();
  }

  private static RolloutStep down(String node, Pod pod) {
    return new Wait(
        EndpointReason.WAITING_FOR_KEEPALIVED,
        "Node %s is not Ready, so keepalived of node %s is not replaced: that would leave one standby node fewer."
                .formatted(node, pod.node())
            + " Repair node %s, or delete its Node if it is permanently gone.".formatted(node));
  }

  /** Waits while it is uncertain who holds an address. */
  public static Optional<RolloutStep> doubt(RolloutState s) {
    return s.doubt().isEmpty()
        ? Optional.empty()
        : Optional.of(new Wait(EndpointReason.WAITING_FOR_HOLDER, s.doubt()));
  }
}
