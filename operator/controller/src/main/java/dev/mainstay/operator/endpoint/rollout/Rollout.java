package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.Adoption;
import dev.mainstay.operator.vrrp.rollout.EarlyJoins;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Done;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.HandOver;
import dev.mainstay.operator.vrrp.rollout.VrrpRollout;
import dev.mainstay.operator.vrrp.rollout.WritesWhileContested;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides the next step. Pure: the same snapshot gives the same step.
 *
 * <p>The order keeps the control plane reachable. A new node starts VRRP first. HAProxy changes
 * reach one twin on all nodes before the template of the other twin changes, so each node always
 * has a working process. A fault in a new template shows on the first node. Holders come last, and
 * hand over before their keepalived is touched. While any part is unhealthy, healthy pods are not
 * replaced.
 */
public final class Rollout {
  private Rollout() {}

  /** Returns the first step of the list that is due. */
  public static RolloutStep next(RolloutState state) {
    return first(
        state,
        List.of(
            s -> VrrpRollout.exists(s, Component.VIP),
            s -> VrrpRollout.exists(s, Component.LB_A),
            s -> VrrpRollout.exists(s, Component.LB_B),
            s -> VrrpRollout.cleanedUp(s, !ProviderChange.isPending(s)),
            ProviderChange::conflictEnded,
            WritesWhileContested::membersIntroduced,
            Rollout::moreRemoved,
            ProviderChange::joinersTold,
            ProviderChange::next,
            VrrpRollout::unblocked,
            s -> ProviderChange.isPending(s) ? Optional.empty() : EarlyJoins.next(s),
            Rollout::moreExist,
            // Without a holder, only a repair of these can help.
            s ->
                s.holders().isEmpty()
                    ? moreRolled(s).filter(x -> !x.isPassive())
                    : Optional.empty(),
            s -> HaproxyRollout.next(s, Component.LB_A),
            s -> HaproxyRollout.next(s, Component.LB_B),
            s -> HaproxyRollout.next(s, Component.VIP),
            Rollout::moreRolled,
            s -> VrrpRollout.configured(s, node -> ProviderChange.mayNotEndKeepalived(s, node)),
            ProviderChange::predecessorEnded,
            Adoption::managed));
  }

  /**
   * Starts agents while no agent reports. The holders are unknown then, so no existing pod is
   * replaced if a keepalived may be running somewhere.
   */
  public static RolloutStep agents(RolloutState state) {
    boolean used =
        !state.holders().isEmpty()
            || state.nodeConfigs().nodes().stream()
                .anyMatch(node -> state.ready(Component.VIP, node));
    return first(
        state,
        used
            ? List.of(s -> VrrpRollout.exists(s, Component.VIP))
            : List.of(
                s -> VrrpRollout.exists(s, Component.VIP),
                s -> HaproxyRollout.next(s, Component.VIP)));
  }

  private static RolloutStep first(
      RolloutState state, List<Function<RolloutState, Optional<RolloutStep>>> questions) {
    for (var question : questions) {
      Optional<RolloutStep> step = question.apply(state);
      if (step.isPresent()) {
        return step.get();
      }
    }
    return new Done();
  }

  /**
   * Further components follow when every agent knows what it has to watch, and no keepalived has an
   * address any more.
   */
  static Optional<RolloutStep> moreExist(RolloutState s) {
    boolean known =
        !s.holds(Component.VIP)
            && s.wantedConfigs().nodes().stream()
                // A holder that is not Ready may still run keepalived.
                .filter(n -> s.up(n) || s.holders().contains(n))
                // A node that joins may have to wait until the provider has changed.
                .filter(n -> !ProviderChange.hasBegun(s) || s.nodeConfigs().has(n))
                .allMatch(node -> s.runs(node, s.nodeConfigs().text(node)));
    return s.more().stream()
        .filter(component -> known || s.templates().containsKey(component))
        .flatMap(component -> VrrpRollout.exists(s, component).stream())
        .findFirst();
  }

  /** Such a component would keep an address that is no longer wanted, or that another one has. */
  private static Optional<RolloutStep> moreRemoved(RolloutState s) {
    return s.wantedConfigs().isEmpty()
        ? Optional.empty()
        : s.templates().keySet().stream()
            .filter(c -> c.further() && !s.holds(c))
            .sorted()
            .findFirst()
            .map(RolloutStep.Remove::new);
  }

  /** A hand-over comes last, because only a node with all its newest pods can be the target. */
  static Optional<RolloutStep> moreRolled(RolloutState s) {
    List<RolloutStep> steps =
        s.more().stream()
            .filter(component -> s.templates().containsKey(component))
            .flatMap(component -> HaproxyRollout.next(s, component).stream())
            .toList();
    return steps.stream()
        .filter(step -> !(step instanceof HandOver))
        .findFirst()
        .or(() -> steps.stream().findFirst());
  }
}
