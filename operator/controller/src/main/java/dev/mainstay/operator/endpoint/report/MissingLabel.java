package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Node;
import java.util.List;
import java.util.stream.Collectors;

/** The advice for a control-plane Node that has lost its role label by registering again. */
final class MissingLabel {
  private MissingLabel() {}

  /**
   * Asks for the label if a node that is not selected runs an API server. Otherwise it returns
   * {@code advice}, which asks for more nodes.
   */
  static String orElse(EndpointFacts facts, String advice) {
    List<Node> others =
        facts.cluster().nodes().stream()
            .filter(node -> !facts.nodes().containsKey(node.name()))
            .toList();
    String servers =
        others.stream()
            .filter(
                node ->
                    node.internalIps().stream().anyMatch(facts.cluster().apiServers()::contains))
            .map(Node::name)
            .sorted()
            .collect(Collectors.joining(", "));
    String label =
        "the label %s. Put it back: docs/maintenance.md#when-a-node-registers-again."
            .formatted(Node.selectorText(facts.spec().nodeLabels()));
    if (!servers.isEmpty()) {
      return "An API server also runs on %s, whose Node lacks %s".formatted(servers, label);
    }
    // The API servers are not always known.
    return others.isEmpty()
        ? advice
        : advice + " If a control-plane Node has registered again, it only lacks " + label;
  }
}
