package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Stop;

/** Explains why a node's agent does not use its newest keepalived configuration. */
final class Refusal {
  // If the agent's reason contains one of these texts, the configuration itself is correct.
  private static final String NO_ROOM = "cannot be written";
  private static final String NOT_ITS_ADDRESS = "is no address of this node";
  private static final String HOLDER_NOT_HEARD = "no VRRP ";
  private static final String FOREIGN_OWNER = "a machine that ";

  private Refusal() {}

  /** {@code refused}: the agent's reason. */
  static Stop of(String subject, String node, String refused) {
    String message =
        (refused.startsWith(HOLDER_NOT_HEARD) || refused.startsWith(FOREIGN_OWNER)
                ? "node %s does not start VRRP, because %s"
                : "keepalived on node %s refused its configuration (%s) and keeps the last"
                    + " valid one. Nothing else is changed")
            .formatted(node, refused);
    return new Stop(
        EndpointReason.CONFIGURATION_REFUSED,
        "%s: %s%s".formatted(subject, message, remedy(node, refused)));
  }

  private static String remedy(String node, String refused) {
    if (refused.startsWith(HOLDER_NOT_HEARD)) {
      return ": it would take the address as a second holder. Allow IP protocol 112 between"
          + " these two nodes in their firewalls, and the rollout resumes automatically.";
    }
    if (refused.startsWith(FOREIGN_OWNER)) {
      return ". Remove the address from that machine, and the rollout resumes automatically.";
    }
    if (refused.contains(NO_ROOM)) {
      return "; free up space there, and the rollout resumes automatically.";
    }
    return refused.contains(NOT_ITS_ADDRESS)
        ? "; give node %s this address again, or correct its kubelet's --node-ip if the Node names it"
                .formatted(node)
            + " as InternalIP, and the rollout resumes automatically."
        : "; report this message as a bug.";
  }
}
