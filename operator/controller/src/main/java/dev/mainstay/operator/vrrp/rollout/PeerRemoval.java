package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Cause;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.HandOver;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.RemoveConfig;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Ends VRRP on a node that leaves, or that has to join again with another address. */
final class PeerRemoval {

  private PeerRemoval() {}

  static Optional<RolloutStep> leaversStopped(RolloutState s, boolean mayHandOver) {
    // An empty plan never removes the last configuration. Only deleting the resource does.
    if (s.wantedConfigs().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> leaver =
        s.nodeConfigs().nodes().stream()
            .filter(node -> !s.wantedConfigs().has(node) || moved(s, node))
            .sorted(s.holdersLast())
            .findFirst();
    Optional<RolloutStep> stays = leaver.flatMap(node -> mayNotMove(s, node));
    if (stays.isPresent()) {
      return stays;
    }
    // If other nodes also have all addresses of this node, there is nothing to hand over.
    if (leaver.isEmpty() || !s.soleHolders().contains(leaver.get())) {
      return leaver.map(RemoveConfig::new);
    }
    if (!mayHandOver) {
      return Optional.empty(); // afterwards another node can take the addresses over
    }
    boolean relieved =
        s.nodeConfigs().nodes().stream()
            .anyMatch(
                node ->
                    !node.equals(leaver.get())
                        && s.wantedConfigs().has(node)
                        && s.participates(node));
    return Optional.of(
        relieved
            ? new HandOver(leaver.get(), Cause.LEAVING)
            : new Wait(
                EndpointReason.WAITING_FOR_KEEPALIVED,
                "Node %s is being removed, but no other node can take over its virtual IP."
                    .formatted(leaver.get())));
  }

  /**
   * Whether a virtual IP has another interface or source address on the node than in the node's
   * configuration. The others would not accept the node's new address, and a holder that reloads
   * with another interface drops the virtual IP. So the node leaves and joins again. A single node
   * is updated in place, because no other node could hold the address. So is a standby node with
   * only another interface while it could not join again: the others know its address.
   */
  private static boolean moved(RolloutState s, String node) {
    if (s.nodeConfigs().nodes().size() < 2) {
      return false;
    }
    NodeConfig written = s.nodeConfigs().of(node);
    boolean anyInterface = Peers.silent(s).isPresent() && !s.holders().contains(node);
    return s.wantedConfigs().of(node).vrrp().stream()
        .anyMatch(
            wanted ->
                written
                    .vrrp(wanted.address())
                    .filter(
                        old ->
                            (!anyInterface && !old.nic().equals(wanted.nic()))
                                || !old.source().equals(wanted.source()))
                    .isPresent());
  }

  /**
   * A node with another interface or address leaves only if it can join again, and no node joins
   * while a member is down. If the node itself is down, its keepalived may still run, and the
   * others would no longer know it.
   */
  private static Optional<RolloutStep> mayNotMove(RolloutState s, String node) {
    return s.wantedConfigs().has(node)
        ? Peers.silent(s)
            .map(
                down ->
                    new Wait(
                        EndpointReason.WAITING_FOR_KEEPALIVED,
                        ("The interface or address of node %1$s differs from its"
                                + " keepalived configuration. That is updated when node %2$s is"
                                + " back: repair it, or delete its Node if it is permanently gone.")
                            .formatted(node, down)))
        : Optional.empty(); // it is no longer selected
  }

  /**
   * Waits until the keepalived of a node that leaves has ended. Until then the others keep it as a
   * peer: otherwise they would send it no more advertisements, and it would take the address.
   */
  static Optional<RolloutStep> leaversGone(RolloutState s) {
    Optional<String> node =
        Stream.concat(
                s.pods().stream()
                    .filter(p -> p.component().equals(Component.VIP))
                    .map(RolloutState.Pod::node)
                    .filter(n -> !s.nodes().containsKey(n)),
                s.nodes().entrySet().stream()
                    .filter(n -> n.getValue().hasConfig())
                    .map(Map.Entry::getKey)
                    // A node that runs its wanted configuration does not leave. Somebody deleted
                    // the configuration from the ConfigMap, and it will be restored.
                    .filter(n -> !s.runs(n, Peers.wanted(s, n))))
            .filter(n -> !s.nodeConfigs().has(n))
            .sorted()
            .findFirst();
    return node.map(
        n ->
            new Wait(
                EndpointReason.WAITING_FOR_KEEPALIVED,
                ("keepalived of node %1$s, which is being removed, has not stopped yet, so the"
                            + " others still list it as")
                        .formatted(n)
                    + " a peer. If this persists, check the kubelet of %1$s, or power %1$s off and delete"
                        .formatted(n)
                    + " its Node."));
  }
}
