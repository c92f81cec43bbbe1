package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.Peers;
import dev.mainstay.operator.vrrp.rollout.PodReplacement;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A change from keepalived to kube-vip, or back (docs/endpoint.md#change-the-provider). Once it has
 * begun, it comes before every other roll-out: those wait for nodes that could take the addresses
 * over, and in the middle of the change there are none.
 */
final class ProviderChange {
  private ProviderChange() {}

  /** Whether some nodes have changed, or one of the programs has ended and the other not begun. */
  static boolean hasBegun(RolloutState s) {
    boolean keepalived = s.nodeConfigs().any(NodeConfig::runsVrrp);
    boolean others = s.nodeConfigs().any(config -> !config.runsVrrp());
    // Somebody may have deleted the DaemonSets of kube-vip.
    boolean lost = !keepalived && others && predecessor(s).isEmpty() && returns(s);
    return lost
        || (keepalived && (others || !predecessor(s).isEmpty()))
        || s.nodeConfigs().any(NodeConfig::keepsAny);
  }

  private static boolean returns(RolloutState s) {
    return s.wantedConfigs().any(NodeConfig::runsVrrp);
  }

  /** Whether the addresses are about to pass to another program. No planned move begins then. */
  static boolean isPending(RolloutState s) {
    return hasBegun(s) || !predecessor(s).isEmpty();
  }

  static Optional<RolloutStep> next(RolloutState s) {
    return hasBegun(s)
        ? agentRepaired(s)
            .or(() -> Peers.membersCurrent(s, node -> mayNotEndKeepalived(s, node)))
            .or(() -> Rollout.moreExist(s))
            .or(() -> predecessorEnded(s))
            .or(() -> Rollout.moreRolled(s).filter(step -> !(step instanceof RolloutStep.HandOver)))
        : Optional.empty();
  }

  /** The change waits for every agent. A new template may be there to repair one that is out. */
  private static Optional<RolloutStep> agentRepaired(RolloutState s) {
    String wanted = s.wantedTemplates().getOrDefault(Component.VIP, "");
    return s.pods().stream()
        .filter(pod -> pod.component().equals(Component.VIP) && s.up(pod.node()))
        .filter(pod -> !pod.ready() && !pod.deleting() && !pod.template().equals(wanted))
        .findFirst()
        .map(pod -> PodReplacement.outOfTurn(s, pod));
  }

  /**
   * When everything is ready, the pods of the provider that the resource had before give the
   * addresses up.
   */
  static Optional<RolloutStep> predecessorEnded(RolloutState s) {
    Set<Component> former = predecessor(s);
    return former.isEmpty() ? Optional.empty() : Optional.of(new EndPredecessor(former));
  }

  /** If both programs have an address, the former one gives it up at once. */
  static Optional<RolloutStep> conflictEnded(RolloutState s) {
    return s.contested().isEmpty() || !hasBegun(s) ? Optional.empty() : predecessorEnded(s);
  }

  private static Set<Component> predecessor(RolloutState s) {
    Set<Component> former = new TreeSet<>(s.more());
    former.removeAll(s.wantedTemplates().keySet());
    return former;
  }

  static boolean endsKeepalived(RolloutState s, String node) {
    return s.nodeConfigs().of(node).runsVrrp()
        && !s.wantedConfigs().of(node).runsVrrp()
        // While kube-vip runs, keepalived only waits for it.
        && s.templates().keySet().stream().noneMatch(Component::further);
  }

  /**
   * A member that is down may go on running keepalived, and would take the address as soon as the
   * last one of the others stops. Without any holder there is nothing to lose.
   */
  static Optional<RolloutStep> mayNotEndKeepalived(RolloutState s, String node) {
    return endsKeepalived(s, node) && !s.holders().isEmpty()
        ? Peers.silent(s)
            .map(
                down ->
                    new Wait(
                        EndpointReason.WAITING_FOR_KEEPALIVED,
                        "The provider changes when node %1$s is back: its keepalived may still run. Repair"
                                .formatted(down)
                            + " node %s, or delete its Node if it is gone for good."
                                .formatted(down)))
        : Optional.empty();
  }

  /**
   * A configuration for kube-vip names no peers and starts nothing. So a node that joins gets it at
   * once, and its agent knows the address when its kube-vip has the Lease.
   */
  static Optional<RolloutStep> joinersTold(RolloutState s) {
    boolean keepalived = s.nodeConfigs().any(NodeConfig::runsVrrp) || returns(s);
    return s.more().isEmpty() || s.nodeConfigs().isEmpty() || keepalived
        ? Optional.empty()
        : Peers.joiner(s).map(node -> new WriteConfig(node, Peers.wanted(s, node)));
  }
}
