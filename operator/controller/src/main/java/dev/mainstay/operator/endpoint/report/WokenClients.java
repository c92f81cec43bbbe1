package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds to each move how many clients the new holder has woken, by its own report. Pure. */
final class WokenClients {
  /** Many clients take some seconds, so the number may still grow after the move was written. */
  private static final Duration GROWS = Duration.ofSeconds(30);

  private WokenClients() {}

  /**
   * Returns {@code merged} with the numbers. A node reports only about the last time that it got an
   * address, so only its newest move gets one.
   *
   * @param written the history before new moves were merged into it
   * @param nodes by name. An old report counts, because the node may have died after the move
   */
  static @Nullable FailoverStatus add(
      FailoverStatus written,
      @Nullable FailoverStatus merged,
      Map<String, NodeObservation> nodes,
      Instant now) {
    List<Failover> moves = FailoverHistory.entries(merged);
    if (merged == null || moves.isEmpty()) {
      return merged;
    }
    Set<String> later = new HashSet<>();
    List<Failover> history = new ArrayList<>();
    for (Failover move : moves) {
      boolean newest = later.add(move.address() + " " + move.to());
      boolean open =
          !FailoverHistory.contains(written, move)
              || now.isBefore(Instant.parse(move.at()).plus(GROWS));
      history.add(newest && open ? counted(move, nodes) : move);
    }
    return new FailoverStatus(merged.total(), history.getFirst(), history, merged.since());
  }

  private static Failover counted(Failover move, Map<String, NodeObservation> nodes) {
    Integer before = move.wokenClients();
    return Optional.ofNullable(nodes.get(move.to()))
        .map(NodeObservation::report)
        .flatMap(report -> IpAddress.parse(move.address()).map(report.woken()::get))
        .map(count -> Math.clamp(count, 0, Failover.MOST_WOKEN_CLIENTS))
        .filter(count -> before == null || count > before) // an agent that restarts counts anew
        .map(move::withWokenClients)
        .orElse(move);
  }

  /** For a sentence about a move; empty text if the number is not known. */
  static String clause(@Nullable Integer count) {
    return count == null
        ? ""
        : "; reset of %d stale connection%s attempted".formatted(count, count == 1 ? "" : "s");
  }
}
