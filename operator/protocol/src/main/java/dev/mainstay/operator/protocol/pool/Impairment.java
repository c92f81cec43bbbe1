package dev.mainstay.operator.protocol.pool;

import java.util.List;
import java.util.Set;

/**
 * Why a node serves an address worse than another might. Each is worse than all those before it
 * together. Agents exchange the names, so these must stay.
 */
public enum Impairment {
  CORDONED,
  /** The Node is being deleted, or an autoscaler has marked it for that. */
  NODE_DELETED,
  /** A newer configuration has not arrived for a long time. */
  OLD_CONFIGURATION,
  /** kube-proxy does not answer. In a cluster without it, that is true of all nodes. */
  PROXY_SILENT,
  /** With the policy Local, only terminating pods serve here. */
  NO_READY_POD,
  /** The port filter does not have the present ports of the Services. */
  OLD_PORTS,
  NETWORK_UNAVAILABLE,
  PROXY_UNHEALTHY,
  NO_FORWARDING,
  /** The kernel does not have kube-proxy's rules. */
  NO_RULES;

  /** Whether clients of all ports probably get no answer. */
  public boolean losesTraffic() {
    return compareTo(NETWORK_UNAVAILABLE) >= 0;
  }

  /** Whether a node with the impairments {@code one} is better than one with {@code other}. */
  public static boolean isBetter(Set<Impairment> one, Set<Impairment> other) {
    for (Impairment worst : List.of(values()).reversed()) {
      if (one.contains(worst) != other.contains(worst)) {
        return other.contains(worst);
      }
    }
    return false;
  }
}
