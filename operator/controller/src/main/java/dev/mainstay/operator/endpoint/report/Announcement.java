package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.protocol.net.IpAddress;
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

/** Checks whether the nodes announce the virtual IPs by BGP. Pure. */
final class Announcement {
  private static final String NO_SESSION = " has no BGP session with any router";

  private Announcement() {}

  /** The condition Available: one node is enough. */
  static ConditionResult available(EndpointFacts facts) {
    if (facts.reports().isEmpty()) {
      return ConditionResult.unknown(ConditionResult.NO_REPORTS);
    }
    List<IpAddress> silent =
        facts.announcing().entrySet().stream()
            .filter(address -> address.getValue().isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    return silent.isEmpty()
        ? new ConditionResult(
            ConditionStatus.TRUE,
            EndpointReason.ANSWERING,
            "A node with a BGP session announces each virtual IP; the routers are not checked.")
        : new ConditionResult(
            ConditionStatus.FALSE,
            EndpointReason.NO_HOLDER,
            "No node announces virtual IP %s%s"
                .formatted(IpAddress.join(", ", silent), because(reasons(facts))));
  }

  /** The condition HolderUnique. With BGP, every node that works should announce all addresses. */
  static ConditionResult everywhere(EndpointFacts facts) {
    Map<String, NodeReport> reports = facts.reports();
    if (reports.isEmpty()) {
      return ConditionResult.unknown(ConditionResult.NO_REPORTS);
    }
    List<String> reasons = reasons(facts);
    List<String> serving =
        reports.entrySet().stream()
            .filter(
                e ->
                    e.getValue().vrrp().stream()
                        .noneMatch(v -> v.state().equals(NodeReport.Vrrp.WITHDRAWN)))
            .map(Map.Entry::getKey)
            .toList();
    String which = serving.size() < reports.size() ? "reports and is not drained" : "reports";
    return reasons.isEmpty()
        ? new ConditionResult(
            ConditionStatus.TRUE,
            EndpointReason.ANNOUNCED_EVERYWHERE,
            ("Every node that %s (%s) announces each virtual IP. Outages are not measured,"
                    + " because each replica of the operator has the address on its own node.")
                .formatted(which, String.join(", ", serving)))
        : new ConditionResult(
            ConditionStatus.FALSE,
            EndpointReason.NOT_ANNOUNCED_EVERYWHERE,
            "Not every node announces the virtual IPs" + because(reasons));
  }

  /** Why nodes do not announce an address; one reason for each of them. */
  private static List<String> reasons(EndpointFacts facts) {
    Set<IpAddress> addresses = Set.copyOf(facts.addresses());
    List<String> reasons = new ArrayList<>();
    new TreeMap<>(facts.reports())
        .forEach(
            (node, report) -> {
              Set<String> states = new TreeSet<>();
              report.vrrp().stream()
                  .filter(vrrp -> addresses.contains(vrrp.address()))
                  .map(NodeReport.Vrrp::state)
                  .filter(
                      state -> !state.equals("MASTER") && !state.equals(NodeReport.Vrrp.WITHDRAWN))
                  .forEach(states::add);
              if (report.vrrp().isEmpty()) {
                reasons.add(node + " has no configuration yet");
              } else if (states.contains("NO_BGP_SESSION")) {
                reasons.add(node + NO_SESSION);
              } else if (!states.isEmpty()) {
                reasons.add(
                    node + " has no kube-vip, or no load balancer that reaches an API server");
              }
            });
    return reasons;
  }

  /** The end of a message. */
  private static String because(List<String> reasons) {
    if (reasons.isEmpty()) {
      return ".";
    }
    return ": "
        + String.join("; ", reasons)
        + "."
        + (reasons.stream().anyMatch(reason -> reason.endsWith(NO_SESSION))
            ? " Compare spec.kubeVip.bgp with the configuration of the routers: both AS numbers, the"
                + " password, and the addresses of the nodes."
            : "");
  }
}
