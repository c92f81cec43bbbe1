package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Apply;
import java.util.Optional;
import java.util.function.Function;

/**
 * The stages in which keepalived is rolled out. Each gives the step that is due, if there is one.
 * The owner of the addresses asks them in this order, and may put steps of its own in between:
 * {@link #exists}, {@link #cleanedUp}, {@link WritesWhileContested#membersIntroduced}, {@link
 * #unblocked}, {@link EarlyJoins#next}, {@link PodReplacement#next}, {@link #configured}, {@link
 * Adoption#managed}.
 *
 * <p>The other nodes that run VRRP get the address of a new node before it starts VRRP. A node that
 * leaves stops VRRP before its pods are removed.
 */
public final class VrrpRollout {
  private VrrpRollout() {}

  /**
   * A damaged DaemonSet is restored with its old template. New templates are rolled out later, in
   * their order.
   */
  public static Optional<RolloutStep> exists(RolloutState s, Component component) {
    String wanted = s.wantedTemplates().get(component);
    String live = s.templates().get(component);
    boolean damaged = wanted != null && wanted.equals(live) && s.damaged().contains(component);
    return wanted != null && (live == null || damaged)
        ? Optional.of(new Apply(component))
        : Optional.empty();
  }

  /** {@code mayHandOver}: false while another program is about to get the addresses. */
  public static Optional<RolloutStep> cleanedUp(RolloutState s, boolean mayHandOver) {
    return Peers.lostRestored(s)
        .or(() -> Peers.takersSettled(s))
        .or(() -> PeerRemoval.leaversStopped(s, mayHandOver));
  }

  /** Repairs an agent that refuses to start, because all other pods would wait for it. */
  public static Optional<RolloutStep> unblocked(RolloutState s) {
    return Peers.refusalsAnswered(s).or(() -> PodReplacement.refusingAgent(s));
  }

  /** {@code veto}: as for {@link Peers#membersCurrent}. */
  public static Optional<RolloutStep> configured(
      RolloutState s, Function<String, Optional<RolloutStep>> veto) {
    return PeerRemoval.leaversGone(s)
        .or(() -> WritesWhileContested.othersWait(s))
        .or(() -> Peers.membersCurrent(s, veto))
        .or(() -> Peers.joinersStarted(s));
  }
}
