package dev.mainstay.operator.status;

import java.util.Set;

/**
 * Tells whether the virtual IPs survive the loss of a node. The reports about etcd ask this,
 * because the same nodes run etcd's members. Implementations neither block nor throw.
 */
@FunctionalInterface
public interface AddressSurvival {
  /** For a cluster without virtual IPs. */
  AddressSurvival NO_ADDRESS = node -> Outlook.SURVIVES;

  /** What happens to the virtual IPs if only the node with this name goes down now. */
  Outlook ifLost(String node);

  /** The same if the nodes in {@code leaving} go down as well. */
  default Outlook ifLost(String node, Set<String> leaving) {
    return ifLost(node);
  }

  /** Whether the virtual IPs survive, or already work without this node's API server. */
  default boolean doesWithout(String node, Set<String> leaving) {
    return ifLost(node, leaving).survives() == ConditionStatus.TRUE;
  }

  /** Names of the nodes that may hold virtual IPs. They need not run a member of etcd. */
  default Set<String> nodes() {
    return Set.of();
  }

  /**
   * The answer for one node.
   *
   * @param survives UNKNOWN if too little was observed
   * @param message why the addresses may be lost, without numbers that change; empty if they
   *     survive
   */
  record Outlook(ConditionStatus survives, String message) {
    public static final Outlook SURVIVES = new Outlook(ConditionStatus.TRUE, "");
  }
}
