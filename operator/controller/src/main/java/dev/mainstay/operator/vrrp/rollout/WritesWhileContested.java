package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which configurations may be written while several nodes have the same virtual IP. A node
 * that starts VRRP now could become one more holder. So only configurations that can end the
 * conflict are written.
 */
public final class WritesWhileContested {

  private WritesWhileContested() {}

  /**
   * keepalived drops the advertisements of a node that is not in its list of peers, or that has
   * another router id. Two such members both hold the address until one of them gets its new
   * configuration.
   */
  public static Optional<RolloutStep> membersIntroduced(RolloutState s) {
    // A node that leaves must stay in the list of peers until it has stopped, and the new
    // configuration may not contain it.
    if (s.contested().isEmpty() || PeerRemoval.leaversGone(s).isPresent()) {
      return Optional.empty();
    }
    return Peers.members(s).stream()
        .filter(node -> ignoresMember(s, node))
        .findFirst()
        .map(
            node ->
                Peers.firstUnconfirmed(s)
                    .orElseGet(() -> new WriteConfig(node, Peers.wanted(s, node))));
  }

  /**
   * All other steps wait. Nodes that run VRRP already are an exception, because they do not become
   * additional holders.
   */
  static Optional<RolloutStep> othersWait(RolloutState s) {
    if (s.contested().isEmpty()) {
      return Optional.empty();
    }
    // A configuration for kube-vip ends a keepalived, and cannot start one.
    if (Peers.outdated(s).filter(node -> s.wantedConfigs().of(node).runsVrrp()).isPresent()) {
      return Optional.of(new Wait(EndpointReason.WAITING_FOR_HOLDER, s.doubt()));
    }
    return Peers.joiner(s)
        .filter(node -> !s.atWork(node))
        .map(
            node ->
                new Wait(
                    EndpointReason.WAITING_FOR_HOLDER,
                    "Node %s starts VRRP when only one node has each virtual IP. %s"
                        .formatted(node, s.doubt())));
  }

  /** An address that the node does not run yet can wait. */
  private static boolean ignoresMember(RolloutState s, String node) {
    Set<IpAddress> members =
        s.nodeConfigs().stream()
            .flatMap(config -> config.vrrp().stream())
            .map(Vrrp::source)
            .collect(Collectors.toSet());
    NodeConfig written = s.nodeConfigs().of(node);
    return s.wantedConfigs().of(node).vrrp().stream()
        .anyMatch(
            wanted ->
                written
                    .vrrp(wanted.address())
                    .filter(old -> ignores(old, wanted, members))
                    .isPresent());
  }

  private static boolean ignores(Vrrp old, Vrrp wanted, Set<IpAddress> members) {
    return old.routerId() != wanted.routerId()
        || !wanted.peers().stream().filter(members::contains).allMatch(old.peers()::contains);
  }
}
