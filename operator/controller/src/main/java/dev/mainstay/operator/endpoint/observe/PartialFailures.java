package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.PartialFailure;
import dev.mainstay.operator.status.Excerpt;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes of an endpoint that run, but cannot serve clients. A node counts if it says so itself,
 * or if a majority of the other nodes does. Pure.
 *
 * @param evidence by node, a clause that follows its name
 */
public record PartialFailures(Map<String, String> evidence) {
  /** The cause of a move in the failover history. */
  public static final String CAUSE = "PartialFailure";

  /** The limit of {@code status.nodes[].partialFailure} in the schema. */
  private static final int MAX_EVIDENCE = 256;

  private static final int MAX_NAMED = 3;

  public PartialFailures {
    evidence = Map.copyOf(evidence);
  }

  public static PartialFailures of(Collection<NodeObservation> nodes, Instant now) {
    Map<String, String> found = new TreeMap<>();
    for (NodeObservation node : nodes) {
      node.fresh(now)
          .flatMap(
              report -> first(report.partialFailures().stream().filter(PartialFailure::demoted)))
          .or(() -> witnessed(node, nodes, now))
          .map(text -> Excerpt.start(text, MAX_EVIDENCE).replaceAll("\\p{Cc}", " "))
          .ifPresent(text -> found.put(node.node(), text));
    }
    return new PartialFailures(found);
  }

  /** One witness is never enough, because it may be the broken one. */
  private static Optional<String> witnessed(
      NodeObservation node, Collection<NodeObservation> all, Instant now) {
    List<String> views =
        all.stream()
            .filter(other -> !other.node().equals(node.node()))
            .flatMap(other -> other.fresh(now).stream())
            .filter(report -> !report.demoted())
            .map(
                report ->
                    first(
                        report.partialFailures().stream().filter(f -> owns(node, f.source(), all))))
            .flatMap(Optional::stream)
            .sorted()
            .toList();
    return views.size() > Math.max(1, (all.size() - 1) / 2)
        ? Optional.of(views.getFirst())
        : Optional.empty();
  }

  private static Optional<String> first(Stream<PartialFailure> failures) {
    return failures.map(PartialFailure::evidence).min(Comparator.naturalOrder());
  }

  /**
   * A replica that has started during the fault has no report of the node. The address is that
   * node's if all others are known not to have it.
   */
  private static boolean owns(
      NodeObservation node, IpAddress source, Collection<NodeObservation> all) {
    return node.report() != null
        ? has(node, source)
        : all.stream()
            .filter(other -> !other.node().equals(node.node()))
            .allMatch(other -> other.report() != null && !has(other, source));
  }

  private static boolean has(NodeObservation node, IpAddress source) {
    NodeReport last = node.report();
    return last != null
        && last.interfaces().stream()
            .flatMap(nic -> nic.addresses().stream())
            .anyMatch(own -> own.address().equals(source));
  }

  public boolean isEmpty() {
    return evidence.isEmpty();
  }

  public boolean contains(String node) {
    return evidence.containsKey(node);
  }

  /** Whole sentences with the nodes, their evidence and the remedy. */
  public String message() {
    return new TreeMap<>(evidence)
            .entrySet().stream()
                .limit(MAX_NAMED)
                .map(
                    node ->
                        "Partial failure: node %s %s. ".formatted(node.getKey(), node.getValue()))
                .collect(Collectors.joining())
        + (evidence.size() > MAX_NAMED ? "status.nodes lists further nodes. " : "")
        + "If this persists, check the node's firewall, link and MTU: docs/failover.md#partial-failures.";
  }

  /** The same for one node. */
  public static String message(String node, String evidence) {
    return new PartialFailures(Map.of(node, evidence)).message();
  }
}
