package dev.mainstay.e2e;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads from the status of an endpoint how often and when its address moved. */
public final class Failovers {
  private Failovers() {}

  /** Number of moves so far, including planned ones; 0 if the status has no number. */
  public static long total(ControlPlaneEndpoint endpoint) {
    return status(endpoint).map(FailoverStatus::total).orElse(0L);
  }

  public static Optional<Failover> last(ControlPlaneEndpoint endpoint) {
    return status(endpoint).map(FailoverStatus::last);
  }

  /** The nodes that saw a move, except the old and the new holder. */
  public static List<String> witnesses(Failover move) {
    return Stream.ofNullable(move.observers())
        .flatMap(List::stream)
        .filter(node -> !node.equals(move.from()) && !node.equals(move.to()))
        .toList();
  }

  private static Optional<FailoverStatus> status(ControlPlaneEndpoint endpoint) {
    return Optional.ofNullable(endpoint.getStatus()).map(ControlPlaneEndpointStatus::failover);
  }
}
