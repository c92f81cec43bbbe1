package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * How long the nodes of a pool have been out of service, in monotonic nanoseconds. The leader
 * counts only what it has seen itself, so an outage of the control plane replaces no node.
 *
 * @param outSince by chosen node that is down or has not joined, since when
 * @param failedAt by node that could not join in time, when that was last seen
 */
public record NodeTimers(Map<String, Long> outSince, Map<String, Long> failedAt, long now) {
  static final NodeTimers NONE = new NodeTimers(Map.of(), Map.of(), 0);

  /** Longer than a reboot. */
  static final Duration LIMIT = Duration.ofMinutes(5);

  private static final Duration AVOIDED = Duration.ofHours(1);

  NodeTimers next(PoolNodes nodes, long nanos) {
    Set<String> members = nodes.pool().members();
    Map<String, Long> out = new HashMap<>();
    Map<String, Long> failed = new HashMap<>(failedAt);
    failed.values().removeIf(at -> nanos - at >= AVOIDED.toNanos());
    failed.keySet().removeAll(members);
    for (Node node : nodes.selected()) {
      // If no node can join, the fault is the pool's.
      boolean outside = !members.isEmpty() && !members.contains(node.name());
      if (outside || nodes.isDown(node)) {
        long since = outSince.getOrDefault(node.name(), nanos);
        out.put(node.name(), since);
        if (outside && node.ready() && nanos - since >= LIMIT.toNanos()) {
          failed.put(node.name(), nanos);
        }
      }
    }
    return new NodeTimers(out, failed, nanos);
  }

  boolean isOverdue(Node node) {
    return now - outSince.getOrDefault(node.name(), now) >= LIMIT.toNanos();
  }

  boolean failedToJoin(Node node) {
    return failedAt.containsKey(node.name());
  }
}
