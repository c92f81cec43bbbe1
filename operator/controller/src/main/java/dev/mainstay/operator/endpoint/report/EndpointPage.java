package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.endpoint.observe.ServedCertificate;
import dev.mainstay.operator.endpoint.report.EndpointReport.Address;
import dev.mainstay.operator.endpoint.report.EndpointReport.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import dev.mainstay.operator.status.TextTable;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows which nodes have the virtual IPs, as text for people whose API does not answer. The most
 * urgent information comes first.
 */
public final class EndpointPage {
  private static final int MOVES = 5;
  private static final String BROKEN = "PARTIAL FAILURE";

  private EndpointPage() {}

  /** Every line ends with a line feed, and a blank line follows each part. */
  public static String of(List<EndpointReport> reports, Instant now) {
    return reports.isEmpty()
        ? "No virtual IP: this replica knows no ControlPlaneEndpoint that is served.\n\n"
        : reports.stream().map(r -> of(r, now)).collect(Collectors.joining());
  }

  private static String of(EndpointReport report, Instant now) {
    var page = new StringBuilder();
    for (Address address : report.addresses()) {
      page.append("VIRTUAL IP %s (%s) ".formatted(address.address(), report.endpoint()))
          .append(answer(address, now))
          .append('\n');
      remarks(address, report.nodes())
          .forEach(remark -> page.append("  ").append(remark).append('\n'));
    }
    return page.append('\n')
        .append(nodes(report.nodes(), now))
        .append('\n')
        .append(moves(report.moves()))
        .append('\n')
        .toString();
  }

  /** The rest of a sentence that begins with the address. */
  public static String answer(Address address, Instant now) {
    Instant asked = address.askedAt();
    String holder = address.holder();
    if (EndpointReport.isStale(asked, now)) {
      return "is NOT KNOWN: this replica has not probed it %s. Read the page of another node."
          .formatted(asked == null ? "yet" : "for " + age(asked, now));
    }
    if (holder == null) {
      return "has NOT answered since this replica started.";
    }
    if (address.routed() && address.answering()) {
      return "answers on this node. With BGP, every node has it.";
    }
    Instant since = address.since();
    Instant down = address.downSince();
    return address.answering()
        ? "answers. Holder: %s%s".formatted(holder, since == null ? "" : ", since " + time(since))
        : "does NOT answer%s. The last answer came from %s."
            .formatted(down == null ? "" : ", for " + age(down, now), holder);
  }

  /** Present if the address answers on the probe port, while new clients wait. */
  public static Optional<String> fullHolder(Address address, List<Node> all) {
    return all.stream()
        .filter(node -> node.held().contains(address.address()))
        .flatMap(
            node ->
                Optional.ofNullable(node.report())
                    .flatMap(report -> ConnectionLimits.full(node.name(), report))
                    .stream())
        .findFirst();
  }

  /** Problems with the address; empty if there are none. */
  public static List<String> remarks(Address address, List<Node> all) {
    List<String> remarks = new ArrayList<>();
    fullHolder(address, all).ifPresent(remarks::add);
    for (Node node : all) {
      if (node.partialFailure() != null) {
        remarks.add(PartialFailures.message(node.name(), node.partialFailure()));
      }
      if (node.refusedCertificate() != null) {
        remarks.add(ServedCertificate.message(node.name(), node.refusedCertificate()));
      }
    }
    String nodes = address.onNodes().stream().sorted().collect(Collectors.joining(" and "));
    if (address.onNodes().size() > 1) {
      remarks.add(
          nodes
              + " have the address at the same time. They do not receive each other's VRRP"
              + " advertisements: allow IP protocol 112 between them.");
    } else if (!address.answering() && noApiServer(all)) {
      remarks.add("No API server is up. Check the API server logs, and the etcd status below.");
    } else if (!address.answering() && address.routed()) {
      remarks.add(
          "With BGP, this replica probes only its own node, and HAProxy does not answer"
              + " there. Check HAProxy on this node.");
    } else if (!address.answering()) {
      remarks.add(
          nodes.isEmpty()
              ? "No node that reports has the address. The table shows the state of each node."
              : nodes + " has the address. Check HAProxy there, and the network in between.");
    }
    return remarks;
  }

  public static boolean noApiServer(List<Node> nodes) {
    List<NodeReport> reports =
        nodes.stream().flatMap(node -> Stream.ofNullable(node.report())).toList();
    return !reports.isEmpty() && reports.stream().allMatch(report -> report.backendsUp() == 0);
  }

  private static String nodes(List<Node> nodes, Instant now) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NODE", "VIRTUAL IP", "HAPROXY", "API SERVERS", "REPORTED"));
    for (Node node : nodes) {
      NodeReport report = node.report();
      Instant seen = node.seen();
      rows.add(
          report == null
              ? List.of(
                  node.name(),
                  node.partialFailure() == null ? "not known" : BROKEN,
                  "-",
                  "-",
                  seen == null ? "NEVER" : "SILENT for " + age(seen, now))
              : List.of(
                  node.name(),
                  role(node, report),
                  report.healthyLoadBalancers() + " of " + report.loadBalancers().size(),
                  apiServers(report),
                  "now"));
    }
    return TextTable.of(rows);
  }

  private static String role(Node node, NodeReport report) {
    List<IpAddress> held = node.held();
    if (!held.isEmpty()) {
      return "has " + IpAddress.join(" ", held);
    }
    if (node.partialFailure() != null) {
      return BROKEN;
    }
    return Standby.text(List.of(report))
        .orElseGet(() -> "CANNOT take over (VRRP: %s)".formatted(states(report)));
  }

  private static String states(NodeReport report) {
    return report.vrrp().isEmpty()
        ? "not started"
        : report.vrrp().stream().map(Vrrp::state).distinct().collect(Collectors.joining(" "));
  }

  /** The API servers, as the load balancers of that node see them. */
  private static String apiServers(NodeReport report) {
    return report.backendsUp()
        + " up"
        + (report.backendsDown().isEmpty()
            ? ""
            : ", DOWN: " + String.join(" ", report.backendsDown()));
  }

  private static String moves(List<Move> moves) {
    if (moves.isEmpty()) {
      return "No move and no outage since this replica started.\n";
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("LAST MOVES", "VIRTUAL IP", "HOLDER", "OUTAGE", "WHAT"));
    for (Move move : Move.newest(moves, MOVES)) {
      rows.add(
          List.of(
              time(move.at()),
              move.address(),
              move.nodes(),
              move.outage().orElse(FailoverHistory.NOT_MEASURED),
              move.what() + move.woken()));
    }
    return TextTable.of(rows) + "OUTAGE is the time in which new connections failed.\n";
  }

  private static String time(Instant time) {
    return Timestamps.format(time);
  }

  private static String age(Instant from, Instant now) {
    Duration age = Duration.between(from, now);
    return age.toMinutes() < 2
        ? age.toSeconds() + " s"
        : age.toHours() < 2 ? age.toMinutes() + " min" : age.toHours() + " h";
  }
}
