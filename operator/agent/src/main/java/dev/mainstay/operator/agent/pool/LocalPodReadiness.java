package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The check whether this node has the ready pods that an address with the policy Local needs. */
final class LocalPodReadiness {

  /** While kube-proxy restarts, its rules still work. */
  static final int MEMORY_MILLIS = 120_000;

  private static final Pattern PODS = Pattern.compile("\"localEndpoints\"\\s*:\\s*(\\d)");

  private LocalPodReadiness() {}

  /** A health port. kube-proxy serves each family on its own, so they may answer differently. */
  record Port(Family family, int number) {}

  /** The last answer of a port, and when it came. */
  record Result(boolean good, long millis) {}

  /** The ports that have to be asked for a use. */
  static List<Port> ports(Use use) {
    return use.healthPorts().stream()
        .map(number -> new Port(use.address().family(), number))
        .toList();
  }

  /** kube-proxy answers 503 both without pods and while it is unwell, so only the body counts. */
  static Optional<Boolean> hasPods(String body) {
    Matcher pods = PODS.matcher(body);
    return pods.find() ? Optional.of(!pods.group(1).equals("0")) : Optional.empty();
  }

  /**
   * Returns BACKUP if the node is fit, and otherwise why it is not.
   *
   * @param enabled whether keepalived may have the address now. It then keeps it while the first
   *     answer is missing, after a restart of the agent or a change of the policy, and while the
   *     operator knows of a pod
   */
  static State of(
      AssignedAddress assignment, boolean enabled, Map<Port, Result> results, long millis) {
    if (!assignment.isOffered()) {
      return State.WAITING;
    }
    Use use = assignment.use().orElseThrow();
    boolean trusted =
        enabled
            && (millis - assignment.since() < MEMORY_MILLIS
                || assignment.hasServingPod(assignment.seat()));
    for (Port port : ports(use)) {
      Result result = results.get(port);
      if (result == null || millis - result.millis() >= MEMORY_MILLIS) {
        if (!trusted) {
          return State.NO_POD;
        }
      } else if (!result.good()) {
        return State.NO_POD;
      }
    }
    return State.BACKUP;
  }
}
