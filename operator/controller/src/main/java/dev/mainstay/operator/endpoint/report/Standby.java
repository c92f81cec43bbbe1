package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the pages say about a node that holds no address. Pure. */
public final class Standby {
  private Standby() {}

  /**
   * Empty if the node can take over no family.
   *
   * @param reports of one node, one for each endpoint
   */
  public static Optional<String> text(List<NodeReport> reports) {
    if (reports.stream().allMatch(NodeReport::mayHold)) {
      return Optional.of("can take over");
    }
    return Stream.of(Family.values())
        .filter(family -> mayHold(reports, family))
        .map(family -> "can take over only " + family.label())
        .findFirst();
  }

  private static boolean mayHold(List<NodeReport> reports, Family family) {
    return reports.stream().anyMatch(report -> report.mayHold(family))
        && reports.stream().allMatch(report -> report.mayHold(family) || isOther(report, family));
  }

  /** Whether the endpoint is known to have only addresses of the other family. */
  private static boolean isOther(NodeReport report, Family family) {
    return !report.vrrp().isEmpty()
        && report.vrrp().stream().noneMatch(vrrp -> vrrp.address().family() == family);
  }
}
