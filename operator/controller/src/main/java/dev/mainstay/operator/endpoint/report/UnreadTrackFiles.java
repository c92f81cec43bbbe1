package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names the nodes whose keepalived cannot follow its track files. Pure. */
final class UnreadTrackFiles {
  private UnreadTrackFiles() {}

  /** Only the message changes, because such a node still holds and takes over addresses. */
  static Line explain(Line line, Map<String, NodeReport> reports) {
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
      return line;
    }
    var message = new StringBuilder(line.message());
    nodesByProblem.forEach(
        (problem, nodes) ->
            message.append(" On %s, %s.".formatted(String.join(", ", nodes), problem)));
    message.append(
        " Until then, such a node may hold a virtual IP although it has lost its own address or is excluded.");
    return new Line(line.truth(), line.reason(), message.toString());
  }
}
