package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.Snapshot;
import dev.mainstay.operator.endpoint.observe.NodeReport;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Line;
import dev.mainstay.operator.status.Truth;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks whether every API server answers the health check, and names those that do not. Pure. */
final class BackendHealth {
  private static final int UNAUTHORIZED = 401;

  private BackendHealth() {}

  static Line of(Snapshot seen, EndpointPlan plan) {
    Map<String, NodeReport> reports = seen.reports();
    if (reports.isEmpty()) {
      return Line.unknown(Line.NO_REPORTS);
    }
    int up = seen.backendsUp();
    if (up == seen.backends()) {
      Set<String> holders = seen.holders().nodes();
      return reports.entrySet().stream()
          .filter(r -> holders.contains(r.getKey()) && r.getValue().backendsUp() < up)
          .findFirst()
          .map(r -> narrow(r.getKey(), r.getValue(), up))
          .orElse(new Line(Truth.TRUE, EndpointReason.ALL_ANSWER, "Every API server answers."));
    }
    String path = plan.spec().healthCheck().path();
    List<String> refusing = refusing(reports.values());
    if (!refusing.isEmpty()) {
      return new Line(
          Truth.FALSE,
          EndpointReason.ANONYMOUS_ACCESS_OFF,
          ("The API servers of %s answer 401 to the health check GET %s: anonymous access is off."
                  + " Allow it for that path alone, by anonymous.conditions in the API server's"
                  + " AuthenticationConfiguration (Kubernetes 1.32 or later), or start the API server"
                  + " with --anonymous-auth=true.")
              .formatted(String.join(", ", refusing), path));
    }
    return new Line(
        Truth.FALSE,
        up == 0 ? EndpointReason.NONE_ANSWERS : EndpointReason.SOME_DO_NOT_ANSWER,
        "%d of %d API servers answer the health check GET %s%s."
            .formatted(up, seen.backends(), path, away(plan, Set.copyOf(seen.backendsDown()))));
  }

  /** Nodes whose API server asks the health check for credentials, as any node reports. */
  private static List<String> refusing(Collection<NodeReport> reports) {
    return reports.stream()
        .flatMap(report -> report.loadBalancers().values().stream())
        .flatMap(lb -> lb.checkCodes().entrySet().stream())
        .filter(check -> check.getValue() == UNAUTHORIZED)
        .map(Map.Entry::getKey)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * The holder reaches fewer API servers than others do, and clients depend on the holder. It also
   * learns of a dead server before the others, so the message does not claim that all answer.
   */
  private static Line narrow(String node, NodeReport report, int up) {
    String down =
        report.backendsDown().isEmpty() ? "" : ", not " + String.join(", ", report.backendsDown());
    return new Line(
        Truth.FALSE,
        EndpointReason.SOME_DO_NOT_ANSWER,
        ("Of the API servers, node %s, which holds a virtual IP, reaches %d of %d%s. The last health"
                + " checks of another node reached all. If that lasts, look at the network from %s"
                + " to them.")
            .formatted(node, report.backendsUp(), up, down, node));
  }

  /** The API servers that are down, and what to do; empty if no agent names them. */
  private static String away(EndpointPlan plan, Set<String> down) {
    List<Backend> away = plan.backends().stream().filter(b -> down.contains(b.name())).toList();
    if (away.isEmpty()) {
      return "";
    }
    String names =
        away.stream()
            .map(b -> "%s (%s)".formatted(b.name(), hostPort(b)))
            .collect(Collectors.joining(", "));
    return ("; not %s. On a node, curl -k 'https://%s%s?verbose' says what that API server lacks; if it"
            + " gives no answer, look at node %s and at its kube-apiserver and etcd containers"
            + " (crictl ps -a)")
        .formatted(
            names,
            hostPort(away.getFirst()),
            plan.spec().healthCheck().path(),
            away.getFirst().name());
  }

  private static String hostPort(Backend backend) {
    return (backend.address().contains(":") ? "[%s]:%d" : "%s:%d")
        .formatted(backend.address(), backend.port());
  }
}
