package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.endpoint.dataplane.haproxy.LbDaemonSet;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.ServedCertificate;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Layout;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks whether every API server answers the health check, and names those that do not. Pure. */
final class BackendHealth {
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;

  /** An API server answers 403 until it has read its RBAC rules. */
  private static final Duration STARTING = Duration.ofSeconds(15);

  private BackendHealth() {}

  static boolean anyForbids(EndpointFacts facts) {
    return !answering(FORBIDDEN, loadBalancers(facts.reports().values())).isEmpty();
  }

  /** {@code forbidden}: for how long {@link #anyForbids} has been true. */
  static ConditionResult of(EndpointFacts facts, EndpointPlan plan, Duration forbidden) {
    Map<String, NodeReport> reports = facts.reports();
    if (reports.isEmpty()) {
      return ConditionResult.unknown(ConditionResult.NO_REPORTS);
    }
    if (loadBalancers(reports.values()).noneMatch(LoadBalancer::healthy)) {
      return ConditionResult.unknown("No HAProxy answers, so the API servers are not checked.");
    }
    List<String> excluded =
        reports.values().stream().flatMap(r -> r.excluded().stream()).distinct().sorted().toList();
    if (!excluded.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.OTHER_CLUSTER,
          ("The etcd member of %s belongs to another cluster than the majority, so the load"
                  + " balancers do not use that node's API server, and the node holds no virtual IP."
                  + " %s")
              .formatted(String.join(", ", excluded), ExcludedNodes.ADVICE));
    }
    int up = facts.backendsUp();
    Layout layout = facts.cluster().layout();
    String path = plan.spec().healthCheck().path();
    Map<String, String> refused = new TreeMap<>(facts.view().refusedCertificates());
    if (!refused.isEmpty() && up > 0) {
      Set<String> others = new HashSet<>(facts.backendsDown());
      others.removeAll(refused.keySet());
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.CERTIFICATE_REFUSED,
          refused.entrySet().stream()
                  .map(flaw -> ServedCertificate.message(flaw.getKey(), flaw.getValue()))
                  .collect(Collectors.joining(" "))
              + " %d of %d API servers are usable%s."
                  .formatted(up, facts.backends(), away(plan, others)));
    }
    if (up == facts.backends()) {
      Set<String> holders = facts.holders().nodes();
      return reports.entrySet().stream()
          .filter(r -> holders.contains(r.getKey()) && r.getValue().backendsUp() < up)
          .findFirst()
          .map(r -> narrow(r.getKey(), r.getValue(), up))
          .orElseGet(() -> allAnswer(reports.values(), path, layout));
    }
    List<String> forbidding = answering(FORBIDDEN, loadBalancers(reports.values()));
    if ((forbidden.compareTo(STARTING) >= 0 || isReportedAsForbidden(facts))
        && !forbidding.isEmpty()
        && forbidding.containsAll(facts.backendsDown())) {
      return forbidden(forbidding, path);
    }
    if (eachAnswersSomewhere(reports.values(), facts.backendsDown())) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EndpointReason.SOME_DO_NOT_ANSWER,
          ("No node reaches more than %d of %d API servers, although each of them passes the"
                  + " health check of some node. If this persists for a minute, check the"
                  + " firewalls and the network between the control-plane nodes: docs/ports.md.")
              .formatted(up, facts.backends()));
    }
    return new ConditionResult(
        ConditionStatus.FALSE,
        facts.anyBackendUp() ? EndpointReason.SOME_DO_NOT_ANSWER : EndpointReason.NONE_ANSWERS,
        "%d of %d API servers answer the health check GET %s%s."
            .formatted(up, facts.backends(), path, away(plan, Set.copyOf(facts.backendsDown()))));
  }

  /** A new leader of the operator has not seen when the refusals began. */
  private static boolean isReportedAsForbidden(EndpointFacts facts) {
    ControlPlaneEndpointStatus status = facts.status();
    return status != null
        && status.conditions() != null
        && status.conditions().stream()
            .anyMatch(c -> EndpointReason.HEALTH_CHECK_FORBIDDEN.text().equals(c.reason()));
  }

  /** Then one node's list of the servers that are down would blame the wrong ones. */
  private static boolean eachAnswersSomewhere(Collection<NodeReport> reports, List<String> down) {
    List<List<String>> views =
        reports.stream()
            .filter(report -> report.backendsUp() > 0)
            .map(NodeReport::backendsDown)
            .filter(view -> !view.isEmpty())
            .toList();
    return !down.isEmpty()
        && down.stream().allMatch(server -> views.stream().anyMatch(v -> !v.contains(server)));
  }

  private static ConditionResult allAnswer(
      Collection<NodeReport> reports, String path, Layout layout) {
    List<String> unknown =
        reports.stream().flatMap(BackendHealth::readinessUnknown).distinct().sorted().toList();
    if (unknown.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.TRUE, EndpointReason.ALL_ANSWER, "Every API server answers.");
    }
    return anonymousAccessOff(unknown, path, layout);
  }

  /** One load balancer of the two is not enough: a new one makes its first check without token. */
  private static Stream<String> readinessUnknown(NodeReport report) {
    List<LoadBalancer> running =
        report.loadBalancers().values().stream().filter(LoadBalancer::healthy).toList();
    return answering(UNAUTHORIZED, running.stream()).stream()
        .filter(
            server ->
                running.stream()
                    .allMatch(lb -> lb.checkCodes().getOrDefault(server, 0) == UNAUTHORIZED));
  }

  private static ConditionResult anonymousAccessOff(
      List<String> servers, String path, Layout layout) {
    // Older versions of k3s do not start with an AuthenticationConfiguration that sets this.
    String withoutToken =
        layout.rancher()
            ? "with anonymous-auth=true in kube-apiserver-arg of " + layout.configuration()
            : "where anonymous.conditions of the AuthenticationConfiguration allows that path, or"
                + " with --anonymous-auth=true";
    return new ConditionResult(
        ConditionStatus.UNKNOWN,
        EndpointReason.ANONYMOUS_ACCESS_OFF,
        ("The API servers of %s answer 401 to the health check GET %s: anonymous access is off."
                + " They receive traffic, but their readiness is unknown. If this persists for two"
                + " minutes, the token in the Secret %s is missing or refused. Delete that Secret in"
                + " Mainstay's namespace, and let helm upgrade recreate it. No token is needed %s.")
            .formatted(String.join(", ", servers), path, LbDaemonSet.TOKEN_SECRET, withoutToken));
  }

  private static ConditionResult forbidden(List<String> servers, String path) {
    return new ConditionResult(
        ConditionStatus.FALSE,
        EndpointReason.HEALTH_CHECK_FORBIDDEN,
        ("The API servers of %s answer 403 to the health check GET %s, so they receive"
                + " traffic only while no other is ready. Allow the path by RBAC for the groups"
                + " system:unauthenticated and system:authenticated, or set"
                + " spec.healthCheck.path to one that the ClusterRole system:public-info-viewer"
                + " allows them.")
            .formatted(String.join(", ", servers), path));
  }

  private static Stream<LoadBalancer> loadBalancers(Collection<NodeReport> reports) {
    return reports.stream().flatMap(report -> report.loadBalancers().values().stream());
  }

  /** Nodes whose API server gave this answer to the last health check of any of these. */
  private static List<String> answering(int code, Stream<LoadBalancer> loadBalancers) {
    return loadBalancers
        .flatMap(lb -> lb.checkCodes().entrySet().stream())
        .filter(check -> check.getValue() == code)
        .map(Map.Entry::getKey)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * The holder reaches fewer API servers than others do, and clients depend on the holder. It also
   * learns of a dead server before the others, so the message does not claim that all answer.
   */
  private static ConditionResult narrow(String node, NodeReport report, int up) {
    String down =
        report.backendsDown().isEmpty() ? "" : ", not " + String.join(", ", report.backendsDown());
    return new ConditionResult(
        ConditionStatus.FALSE,
        EndpointReason.SOME_DO_NOT_ANSWER,
        ("Node %s holds a virtual IP, and reaches %d of %d API servers%s."
                + " The last health checks of another node reached all. The holder is the first"
                + " to notice a server that has stopped. If this persists for a minute, check"
                + " the network from %s to them, and the EtcdTopology.")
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
    return ("; not %s. On a node, curl -k 'https://%s%s?verbose' shows which checks fail (without"
            + " anonymous access: kubectl --server with get --raw); if it"
            + " gives no answer, check node %s and its kube-apiserver and etcd containers"
            + " (crictl ps -a)")
        .formatted(
            names,
            hostPort(away.getFirst()),
            plan.spec().healthCheck().path(),
            away.getFirst().name());
  }

  private static String hostPort(Backend backend) {
    return backend.address().withPort(backend.port());
  }
}
