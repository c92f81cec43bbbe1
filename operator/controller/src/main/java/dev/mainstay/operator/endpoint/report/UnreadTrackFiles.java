package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Names the nodes whose keepalived cannot follow its track files. Pure. */
final class UnreadTrackFiles {
  private UnreadTrackFiles() {}

  /** Only a warning, because such a node still holds and takes over addresses. */
  static Optional<Warning> check(Map<String, NodeReport> reports) {
    Map<String, List<String>> nodesByProblem = new TreeMap<>();
    new TreeMap<>(reports)
        .forEach(
            (node, report) -> {
              NodeReport.Config config = report.config();
              String problem = config == null ? null : config.trackFiles();
              if (problem != null) {
                nodesByProblem.computeIfAbsent(problem, _ -> new ArrayList<>()).add(node);
              }
            });
    if (nodesByProblem.isEmpty()) {
      return Optional.empty();
    }
    var message = new StringBuilder();
    nodesByProblem.forEach(
        (problem, nodes) ->
            message.append(" On %s, %s.".formatted(String.join(", ", nodes), problem)));
    message.append(
        " Until then, such a node may hold a virtual IP although it has lost its own address or is excluded.");
    List<String> all = nodesByProblem.values().stream().flatMap(List::stream).sorted().toList();
    return Optional.of(
        Warnings.of(EndpointReason.TRACK_FILES_UNREAD, String.join(", ", all), message.toString()));
  }
}
