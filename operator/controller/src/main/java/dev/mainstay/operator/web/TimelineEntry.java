package dev.mainstay.operator.web;

import dev.mainstay.operator.endpoint.report.EndpointReport;
import dev.mainstay.operator.endpoint.report.Move;
import dev.mainstay.operator.status.Timestamps;
import java.util.List;
import java.util.Objects;

/**
 * One move of an address, as the browser shows it.
 *
 * @param share its outage, in per cent of the longest one on the page
 */
public record TimelineEntry(Move move, int share) {
  private static final int SHOWN = 10;

  /** The last moves of all endpoints, newest first. */
  static List<TimelineEntry> all(List<EndpointReport> endpoints) {
    List<Move> moves =
        Move.newest(
            endpoints.stream().flatMap(endpoint -> endpoint.moves().stream()).toList(), SHOWN);
    long longest = moves.stream().mapToLong(TimelineEntry::millis).max().orElse(0);
    return moves.stream()
        .map(move -> new TimelineEntry(move, (int) (100 * millis(move) / Math.max(1, longest))))
        .toList();
  }

  public String time() {
    return Timestamps.format(move.at());
  }

  public String outage() {
    return move.outage()
        .map(time -> time + " without an answer to new connections")
        .orElse("outage not measured");
  }

  private static long millis(Move move) {
    return Objects.requireNonNullElse(move.outageMillis(), 0);
  }
}
