package dev.mainstay.operator.endpoint.observe;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The median of the nodes' clocks. All replicas date a move by it, so that any leader finds their
 * reports to be one move. A dead node's clock still counts. Safe for concurrent use.
 */
final class ClusterClock {
  /** A report is up to a second old, so a smaller difference cannot be measured. */
  private static final Duration NOISE = Duration.ofMillis(1500);

  /** By node, how far its clock is ahead of this one. */
  private final Map<String, Duration> leads = new ConcurrentHashMap<>();

  /** A node has written this time into a report between its last answer and this one. */
  void saw(String node, Instant written, Instant lastAnswer, Instant now) {
    if (Duration.between(lastAnswer, now).abs().compareTo(NOISE) <= 0) {
      leads.put(node, Duration.between(now, written));
    }
  }

  void retain(Set<String> nodes) {
    leads.keySet().retainAll(nodes);
  }

  Transition date(Transition seen) {
    List<Duration> sorted = leads.values().stream().sorted().toList();
    Duration lead = sorted.isEmpty() ? Duration.ZERO : sorted.get((sorted.size() - 1) / 2);
    return lead.abs().compareTo(NOISE) <= 0
        ? seen
        : new Transition(
            seen.address(),
            seen.from(),
            seen.to(),
            seen.at().plus(lead),
            seen.outageMillis(),
            seen.failedAttempts(),
            seen.observer());
  }
}
