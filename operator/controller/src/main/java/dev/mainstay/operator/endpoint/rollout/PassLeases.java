package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.Map;
import java.util.TreeSet;

/**
 * Give Leases to another node, and end the pods that have the virtual IPs.
 *
 * @param pods by name of the Lease, the pods of the nodes that may have it, by node
 * @param successor node that gets them
 * @param seconds for which nobody else gets them, so that the successor has time to look
 * @param retrySeconds after which a kube-vip looks at its Lease again
 * @param planned whether it is a switchover; otherwise the old holder has failed
 */
public record PassLeases(
    Map<String, Map<String, String>> pods,
    String successor,
    int seconds,
    int retrySeconds,
    boolean planned)
    implements RolloutStep.Other {
  public PassLeases {
    pods = Map.copyOf(pods);
  }

  /** For a switchover. */
  public PassLeases(
      Map<String, Map<String, String>> pods, String successor, int seconds, int retrySeconds) {
    this(pods, successor, seconds, retrySeconds, true);
  }

  @Override
  public String text() {
    return "Transferring Lease %s to node %s."
        .formatted(String.join(", ", new TreeSet<>(pods.keySet())), successor);
  }
}
