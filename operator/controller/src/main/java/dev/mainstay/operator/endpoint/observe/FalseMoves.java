package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.Timestamps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds transitions that are no moves. A standby node that stops hearing the holder takes the
 * address too. Its own kernel then answers its replica, while clients stay with the holder. Pure.
 */
public final class FalseMoves {
  private FalseMoves() {}

  /** The transitions of any replicas, without the false ones. */
  public static List<Transition> without(
      List<Transition> seen, Map<String, NodeObservation> nodes) {
    List<Transition> kept = new ArrayList<>(seen);
    kept.removeAll(find(seen, nodes).flatMap(List::stream).toList());
    return List.copyOf(kept);
  }

  /**
   * False moves that are undone, with their way back. A replica forgets them, because the holder's
   * report disproves them only until the next real move.
   */
  static List<Transition> ended(List<Transition> seen, Map<String, NodeObservation> nodes) {
    return find(seen, nodes).filter(pair -> pair.size() == 2).flatMap(List::stream).toList();
  }

  /**
   * Each false move, with the way back if there is one. With two nodes, no holder rises, and no
   * third replica would see it if clients did move.
   */
  private static Stream<List<Transition>> find(
      List<Transition> seen, Map<String, NodeObservation> nodes) {
    return seen.stream()
        .filter(t -> nodes.size() > 2 && t.observer().equals(t.to()) && holderStayed(t, nodes))
        .map(t -> Stream.concat(Stream.of(t), later(t, seen).limit(1)).toList());
  }

  private static boolean holderStayed(Transition t, Map<String, NodeObservation> nodes) {
    NodeObservation holder = t.from() == null ? null : nodes.get(t.from());
    NodeReport report = holder == null || holder.failures() > 0 ? null : holder.report();
    return isMove(t)
        && report != null
        && !report.demoted()
        && report
            .vrrp(t.address())
            .filter(vrrp -> vrrp.master() && vrrp.present())
            .flatMap(vrrp -> Timestamps.parse(vrrp.since()))
            .filter(t.at()::isAfter)
            .isPresent();
  }

  /** A replica's transitions are in the order of time. */
  private static Stream<Transition> later(Transition t, List<Transition> seen) {
    return seen.stream()
        .filter(next -> next.observer().equals(t.observer()) && next.address().equals(t.address()))
        .filter(next -> isMove(next) && next.at().isAfter(t.at()));
  }

  private static boolean isMove(Transition t) {
    return !t.to().equals(t.from());
  }
}
