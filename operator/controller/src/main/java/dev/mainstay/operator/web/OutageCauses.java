package dev.mainstay.operator.web;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Transition;
import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.endpoint.report.Move;
import dev.mainstay.operator.etcd.report.EtcdReport;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Adds a lost quorum to the outages in which it began. The virtual IP's probes cannot see it. */
public final class OutageCauses {
  private OutageCauses() {}

  public static EndpointReport add(EndpointReport endpoint, List<EtcdReport> etcd) {
    List<Instant> losses =
        etcd.stream()
            .flatMap(report -> Stream.ofNullable(report.status().history()))
            .flatMap(List::stream)
            .filter(change -> change.to() == State.QuorumLost)
            .map(Transition::time)
            .flatMap(time -> Timestamps.parse(time).stream())
            .toList();
    List<Move> moves =
        endpoint.moves().stream()
            .map(
                move ->
                    losses.stream().anyMatch(lost -> isNear(lost, move))
                        ? move.because("etcd had lost its quorum")
                        : move)
            .toList();
    return new EndpointReport(endpoint.endpoint(), endpoint.addresses(), endpoint.nodes(), moves);
  }

  /** The API servers' health checks and etcd's probes each take some seconds to notice a loss. */
  private static boolean isNear(Instant lost, Move move) {
    Instant end = move.at().plusMillis(Objects.requireNonNullElse(move.outageMillis(), 0));
    return !move.planned()
        && lost.isAfter(move.at().minusSeconds(20))
        && lost.isBefore(end.plusSeconds(20));
  }
}
