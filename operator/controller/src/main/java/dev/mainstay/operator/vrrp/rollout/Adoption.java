package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Handles virtual IPs that are in use before any keepalived holds them. The node that has such an
 * address is the first to run VRRP for it, and becomes its holder without an interruption. Then the
 * other nodes follow.
 */
public final class Adoption {
  private Adoption() {}

  /**
   * The next node that gets its configuration: the one that has most of the addresses already, else
   * the first one.
   */
  static Optional<String> first(RolloutState s, List<String> nodes) {
    return new TreeMap<>(s.owned())
        .values().stream()
            .flatMap(List::stream)
            .filter(nodes::contains)
            .max(Comparator.comparingLong(node -> addresses(s, node)))
            .or(() -> nodes.stream().findFirst());
  }

  private static long addresses(RolloutState s, String node) {
    return s.owned().values().stream().filter(owners -> owners.contains(node)).count();
  }

  /** Writes a node's configuration, unless the node would take the address from another node. */
  static RolloutStep write(RolloutState s, String node) {
    for (Map.Entry<IpAddress, List<String>> address : new TreeMap<>(s.owned()).entrySet()) {
      if (!address.getValue().contains(node)) {
        // Such a node has its configuration already, and takes the addresses over by itself.
        boolean oneHasAll =
            address.getValue().stream().anyMatch(owner -> addresses(s, owner) == s.owned().size());
        String text =
            addresses(s, node) > 0 && !oneHasAll
                ? "Virtual IP %1$s is on node %2$s, but node %3$s has another one, and"
                    + " keepalived can only take them over on one node. Add %1$s to node %3$s"
                    + " as well (%4$s), and the rollout resumes automatically."
                : "Virtual IP %s is on node %s already. keepalived takes it over there; node %s waits for"
                    + " that.";
        return new Wait(
            EndpointReason.WAITING_FOR_HOLDER,
            text.formatted(
                address.getKey(),
                String.join(", ", address.getValue()),
                node,
                command(address.getKey())));
      }
    }
    return new WriteConfig(node, Peers.wanted(s, node));
  }

  /** How a person adds a virtual IP. It must work at once, and never count as the node's own. */
  public static String command(IpAddress address) {
    return "ip address add %s dev INTERFACE %spreferred_lft 0"
        .formatted(address.hostPrefix(), address.family() == Family.IPV6 ? "nodad " : "");
  }

  /** Waits if everything is ready, but another program has the address. */
  public static Optional<RolloutStep> managed(RolloutState s) {
    return s.managed().isEmpty()
        ? Optional.empty()
        : Optional.of(new Wait(EndpointReason.ADDRESS_MANAGED_BY_KUBE_VIP, s.managed()));
  }
}
