package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether keepalived may start with a virtual IP that it did not have before. */
public final class HolderSearch {
  /** Difference between the priorities that the operator gives the first three nodes. */
  private static final int PRIORITY_STEP = 84;

  private static final int START_MILLIS = 2000;

  private HolderSearch() {}

  /**
   * How long a node waits for a holder to appear. Nodes that start together all find nobody. So
   * each one waits until the nodes with a higher priority can have started and taken the address.
   */
  public static int patienceMillis(Vrrp vrrp) {
    int behind = vrrp.isFirst() ? 0 : Vrrp.TOP_PRIORITY - vrrp.priority();
    return (4 * vrrp.intervalMillis() + START_MILLIS) * behind / PRIORITY_STEP;
  }

  /** Two intervals, and a second for a busy holder or one that still has a slower profile. */
  public static int listeningMillis(Vrrp vrrp) {
    return 2 * vrrp.intervalMillis() + 1000;
  }

  /** {@code holder}: name of the node that has the address. */
  public static String unheard(Vrrp vrrp, String holder) {
    return "no VRRP (IP protocol 112) arrives from %s, which has %s"
        .formatted(holder, vrrp.address());
  }

  /**
   * Answers to ARP requests.
   *
   * @param owners hardware addresses of the machines that have the virtual IP
   * @param peers hardware addresses of the other nodes
   */
  public record Neighbours(List<String> owners, Set<String> peers) {
    public Neighbours {
      owners = List.copyOf(owners);
      peers = Set.copyOf(peers);
    }

    /**
     * Whether the address is in use, or nobody answers at all. In that case this node has no
     * network, and knows nothing about the address.
     */
    public boolean taken(Vrrp vrrp) {
      return !owners.isEmpty() || (peers.isEmpty() && !vrrp.peers().isEmpty());
    }

    /** Why keepalived must not start, because a machine that is no node has the address. */
    public Optional<String> foreign(Vrrp vrrp) {
      Collection<String> foreign = new HashSet<>(owners);
      foreign.removeAll(peers);
      return foreign.stream()
          .findFirst()
          .map(
              mac ->
                  "a machine that is none of the nodes has %s, too (hardware address %s)"
                      .formatted(vrrp.address(), mac));
    }
  }
}
