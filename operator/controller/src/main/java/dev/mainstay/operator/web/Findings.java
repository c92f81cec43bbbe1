package dev.mainstay.operator.web;

import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.web.StatusView.Mark;
import dev.mainstay.operator.web.StatusView.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Everything on a page that is not well, with causes before their effects. Pure. */
final class Findings {
  private Findings() {}

  static List<Finding> of(ReplicaPage page, List<Node> nodes) {
    List<Finding> found = new ArrayList<>();
    ConditionResult certificates = page.certificates().line();
    if (certificates.reason() == EndpointReason.CERTIFICATE_EXPIRED) {
      found.add(Finding.of(Mark.BAD, "Certificates have expired.", certificates.message()));
    }
    // Its own view of etcd is then no reason for a recovery.
    page.endpoints().stream()
        .flatMap(endpoint -> endpoint.nodes().stream())
        .filter(node -> node.name().equals(page.node()) && node.partialFailure() != null)
        .forEach(
            _ ->
                found.add(
                    Finding.of(
                        Mark.BAD,
                        "This node loses packets, so its page may be wrong.",
                        "Read the page of another node, and follow no recovery plan of this one.")));
    List<EtcdFindings> etcd = new ArrayList<>();
    for (var report : page.etcd()) {
      String name = page.etcd().size() > 1 ? "etcd " + report.topology() : "etcd";
      etcd.add(new EtcdFindings(report, name, page.certificates().layout(), page.now()));
    }
    etcd.forEach(one -> found.addAll(one.ofQuorum()));
    // etcd's step for a node covers all that is missing with its member.
    Predicate<Node> dead =
        node -> node.role().mark() == Mark.UNKNOWN && node.etcd().mark() == Mark.BAD;
    boolean anyDead = nodes.stream().anyMatch(dead);
    page.endpoints()
        .forEach(endpoint -> EndpointFindings.of(endpoint, page.now()).forEach(found::add));
    if (found.stream().noneMatch(finding -> finding.text().equals(EndpointFindings.NO_API))) {
      if (!page.apiReachable()) {
        found.add(
            Finding.of(
                Mark.UNKNOWN, "This node cannot reach the API.", "Read the page of another node."));
      }
      nodes.stream()
          .filter(node -> isOfAnEndpoint(node, page))
          .flatMap(
              node ->
                  EndpointFindings.of(node)
                      .map(one -> node.etcd().mark() == Mark.BAD ? one.asEffect() : one))
          .forEach(found::add);
    }
    if (page.components().status() == ConditionStatus.FALSE) {
      var down =
          Finding.of(
              Mark.WARNING,
              "A scheduler or controller manager is down.",
              page.components().message());
      found.add(anyDead ? down.asEffect() : down);
    }
    if (certificates.status() == ConditionStatus.FALSE
        && certificates.reason() != EndpointReason.CERTIFICATE_EXPIRED) {
      found.add(Finding.of(Mark.WARNING, "Certificates expire soon.", certificates.message()));
    }
    page.certificates()
        .unreadable()
        .ifPresent(text -> found.add(Finding.of(Mark.WARNING, "A certificate is damaged.", text)));
    etcd.forEach(one -> found.addAll(one.ofProtections()));
    page.pools().rows().stream()
        .filter(row -> row.holders() != null && !row.good())
        .forEach(
            row ->
                found.add(
                    Finding.of(
                        Mark.WARNING,
                        "The Service address %s is not on exactly one node."
                            .formatted(row.address()),
                        "Read the conditions of the AddressPool %s.".formatted(row.pool()))));
    page.warnings()
        .forEach(
            one ->
                found.add(
                    Finding.of(
                        Mark.WARNING,
                        "%s %s reports %s."
                            .formatted(one.kind(), one.name(), one.warning().reason()),
                        one.warning().message())));
    return found;
  }

  private static boolean isOfAnEndpoint(Node node, ReplicaPage page) {
    return page.endpoints().stream()
        .flatMap(endpoint -> endpoint.nodes().stream())
        .anyMatch(one -> one.name().equals(node.name()));
  }
}
