package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks whether every node runs the configuration that was rendered for it, by comparing hashes.
 * Pure.
 */
final class AppliedConfiguration {
  private AppliedConfiguration() {}

  /** {@code nodes}: names of all selected nodes, silent ones included. */
  static ConditionResult of(Rendering wanted, Set<String> nodes, Map<String, NodeReport> reports) {
    if (reports.isEmpty()) {
      return ConditionResult.unknown(ConditionResult.NO_REPORTS);
    }
    List<String> differing = new ArrayList<>();
    new TreeMap<>(reports)
        .forEach(
            (node, report) -> {
              List<String> parts = differing(wanted, node, report);
              if (!parts.isEmpty()) {
                differing.add(node + " (" + String.join(", ", parts) + ")");
              }
            });
    if (!differing.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.OUTDATED,
          "The configuration is out of date on %s.".formatted(String.join("; ", differing)));
    }
    List<String> unredirected = unredirected(reports);
    if (!unredirected.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.PORT_NOT_REDIRECTED,
          ("The client port of the virtual IPs is not redirected to the load balancers"
                  + " of %s. If such a node has a virtual IP, only its own API server answers"
                  + " there. Fix the cause; the node retries within a minute.")
              .formatted(String.join("; ", unredirected)));
    }
    Set<String> silent = new TreeSet<>(nodes);
    silent.removeAll(reports.keySet());
    return new ConditionResult(
        ConditionStatus.TRUE,
        EndpointReason.ROLLED_OUT,
        silent.isEmpty()
            ? "Every node has the newest configuration."
            : "Every node that reports has the newest configuration; %s does not report."
                .formatted(String.join(", ", silent)));
  }

  /** Nodes on which the rule that sends clients to the load balancers has no effect, and why. */
  private static List<String> unredirected(Map<String, NodeReport> reports) {
    List<String> nodes = new ArrayList<>();
    new TreeMap<>(reports)
        .forEach(
            (node, report) -> {
              NodeReport.Config config = report.config();
              String problem = config == null ? null : config.redirect();
              if (problem != null && !problem.isEmpty()) {
                nodes.add("%s (%s)".formatted(node, problem));
              }
            });
    return nodes;
  }

  private static List<String> differing(Rendering wanted, String node, NodeReport report) {
    List<String> parts = new ArrayList<>();
    NodeReport.Config config = report.config();
    String keepalived = wanted.nodes().get(node);
    if (keepalived != null
        && !ConfigHash.of(keepalived).equals(config == null ? null : config.hash())) {
      parts.add("keepalived");
    }
    if (config != null && config.refused() != null && !config.refused().isEmpty()) {
      parts.add("refused: " + config.refused());
    }
    new TreeMap<>(report.loadBalancers())
        .forEach(
            (twin, lb) -> {
              // A twin that is down reports no hash. BackendsHealthy and the roll-out report that
              // it is down.
              if (lb.healthy()
                  && !wanted.loadBalancer().isEmpty()
                  && !wanted.loadBalancerHash().equals(lb.configHash())) {
                parts.add(twin.startsWith("lb-") ? twin : "lb-" + twin);
              }
            });
    return parts;
  }
}
