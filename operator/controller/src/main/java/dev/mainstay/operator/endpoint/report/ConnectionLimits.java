package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.protocol.report.ConnectionLoad;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Warns of nodes that near or have reached {@code maxConnections}. Pure. */
record ConnectionLimits(Map<String, NodeReport> reports, int maxConnections) {
  /** While one HAProxy is replaced or has failed, the other one has to carry all. */
  ConditionResult faultTolerant(ConditionResult line) {
    return message(false)
        .map(text -> line.status() == ConditionStatus.TRUE ? limit(text) : line.append(" " + text))
        .orElse(line);
  }

  /** The probe of the clients' port would blame a firewall. */
  ConditionResult available(ConditionResult line) {
    boolean answers =
        line.status() == ConditionStatus.TRUE
            || line.reason() == EndpointReason.CLIENT_PORT_UNREACHABLE;
    return message(true).filter(_ -> answers).map(ConnectionLimits::limit).orElse(line);
  }

  private static ConditionResult limit(String message) {
    return new ConditionResult(ConditionStatus.FALSE, EndpointReason.CONNECTION_LIMIT, message);
  }

  private Optional<String> message(boolean onlyFull) {
    for (Map.Entry<String, NodeReport> node : new TreeMap<>(reports).entrySet()) {
      ConnectionLoad load = node.getValue().connectionLoad();
      if (load != null && !node.getValue().held().isEmpty() && (load.full() || !onlyFull)) {
        return Optional.of(message(node.getKey(), load, maxConnections));
      }
    }
    return Optional.empty();
  }

  /** For the status page. Empty unless the node is full. */
  static Optional<String> full(String node, NodeReport report) {
    return Optional.ofNullable(report.connectionLoad())
        .filter(ConnectionLoad::full)
        .map(load -> message(node, load, load.limit()));
  }

  private static String message(String node, ConnectionLoad load, int maxConnections) {
    String state =
        load.full()
            ? "Each HAProxy on %s has its maximum of %d client connections, so only addresses with few connections get more, while the reserve lasts."
                .formatted(node, load.limit())
            : "The client connections on %s are near or above the %d that one HAProxy can carry alone, as it must in a rollout."
                .formatted(node, load.limit());
    String remedy =
        load.limit() < maxConnections
            ? "spec.loadBalancer.maxConnections is %d. Wait for its rollout, and if the limit stays, raise the container runtime's limit of open files"
                .formatted(maxConnections)
            : "Raise spec.loadBalancer.maxConnections"
                + (load.full() ? ", with kubectl --server and a node's own address" : "");
    ConnectionLoad.Share share = load.busiest();
    String busiest =
        share == null
            ? ""
            : " Address %s has about %d %% of them: look for a client there that leaks connections."
                .formatted(share.address(), share.percent());
    return state + busiest + " " + remedy + ": docs/requirements.md#sizing.";
  }
}
