package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.endpoint.observe.Transition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry on the timeline of the status page.
 *
 * @param nodes between which nodes the address moved
 * @param outageMillis null if no replica on a third node measured it
 * @param wokenClients null if it is not known
 * @param what kind and cause, as far as they are known
 */
public record Move(
    Instant at,
    String address,
    String nodes,
    @Nullable Integer outageMillis,
    @Nullable Integer wokenClients,
    String what,
    boolean planned) {
  public static final Comparator<Move> NEWEST_FIRST = Comparator.comparing(Move::at).reversed();

  /**
   * The history of the resource, and what this replica has seen in addition, for example while the
   * API was down. Newest first.
   *
   * @param routed addresses that all nodes announce by BGP, so that no node takes them over
   */
  static List<Move> timeline(List<Failover> history, List<Transition> seen, Set<String> routed) {
    return Stream.concat(
            history.stream().map(entry -> of(entry, routed.contains(entry.address()))),
            seen.stream().filter(t -> !FailoverHistory.contains(history, t)).map(Move::of))
        .sorted(NEWEST_FIRST)
        .toList();
  }

  private static Move of(Failover entry, boolean routed) {
    return new Move(
        Instant.parse(entry.at()),
        entry.address(),
        routed ? entry.from() + " withdrew" : nodes(entry.from(), entry.to()),
        entry.outageMillis(),
        entry.wokenClients(),
        "%s (%s)".formatted(entry.kind(), entry.cause()),
        entry.kind() == Kind.Switchover);
  }

  /** Only the leader finds out the cause. */
  private static Move of(Transition seen) {
    return new Move(
        seen.at(),
        seen.address(),
        nodes(seen.from(), seen.to()),
        seen.independentOutageMillis(),
        null,
        seen.to().equals(seen.from()) ? "Interruption" : "Move (cause not known)",
        false);
  }

  /** The end of a sentence about this move; may be empty. */
  public String woken() {
    return WokenClients.clause(wokenClients);
  }

  private static String nodes(@Nullable String from, String to) {
    return to.equals(from) ? to + " again" : "%s -> %s".formatted(from == null ? "?" : from, to);
  }
}
