package dev.mainstay.operator.web;

import dev.mainstay.operator.endpoint.report.EndpointPage;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.endpoint.report.EndpointReport.Address;
import dev.mainstay.operator.web.StatusView.Mark;
import dev.mainstay.operator.web.StatusView.Node;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What is not well with the virtual IPs and their nodes. Pure. */
final class EndpointFindings {
  static final String NO_API = "No API server is up.";

  private EndpointFindings() {}

  static Stream<Finding> of(EndpointReport endpoint, Instant now) {
    return endpoint.addresses().stream().flatMap(address -> of(address, endpoint, now));
  }

  private static Stream<Finding> of(Address address, EndpointReport endpoint, Instant now) {
    String title = "The virtual IP " + address.address();
    String[] remarks = EndpointPage.remarks(address, endpoint.nodes()).toArray(String[]::new);
    if (EndpointReport.isStale(address.askedAt(), now)) {
      return Stream.of(
          Finding.of(
              Mark.UNKNOWN, title + " was not probed lately.", "Read the page of another node."));
    }
    if (EndpointPage.noApiServer(endpoint.nodes())) {
      return Stream.of(
          Finding.of(
              Mark.BAD,
              NO_API,
              "On each control-plane node, read the logs of the kubelet and of the API server."));
    }
    if (!address.answering()) {
      return Stream.of(Finding.of(Mark.BAD, title + " does not answer.", remarks));
    }
    if (address.onNodes().size() > 1
        || EndpointPage.fullHolder(address, endpoint.nodes()).isPresent()) {
      return Stream.of(Finding.of(Mark.BAD, title + " does not serve all clients.", remarks));
    }
    return Stream.of(Finding.of(Mark.WARNING, title + " answers, but a node has a fault.", remarks))
        .filter(_ -> remarks.length > 0);
  }

  /** For a node of an endpoint. Its first fault is the likely cause of the others. */
  static Stream<Finding> of(Node node) {
    String name = node.name();
    String pods =
        " Its pods are in: kubectl get pods -A -l app.kubernetes.io/name=mainstay -o wide";
    if (node.role().mark() == Mark.UNKNOWN) {
      return warning(
          name + " does not report.",
          "Check that %s is switched on and has its network, and that its kubelet runs."
              .formatted(name));
    }
    if (node.apiServer().mark() == Mark.BAD) {
      return warning(
          "The API server on %s is down.".formatted(name),
          "Read the log of the API server on %s.".formatted(name));
    }
    if (node.apiServer().mark() == Mark.WARNING) {
      return warning(
          "The API server on %s runs, but not every node reaches it.".formatted(name),
          "Check that the network and the firewalls let the control-plane nodes reach each other's API server.");
    }
    return List.of(node.role().mark(), node.loadBalancers().mark()).contains(Mark.BAD)
        ? warning(
            name + " is not fully ready for the virtual IP.",
            "Unless a rollout runs, read the logs of Mainstay on %s.%s".formatted(name, pods))
        : Stream.empty();
  }

  private static Stream<Finding> warning(String text, String advice) {
    return Stream.of(Finding.of(Mark.WARNING, text, advice));
  }
}
