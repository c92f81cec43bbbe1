package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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

  private static final String INTERRUPTION = "Interruption";
  private static final int INTERRUPTIONS_SHOWN = 3;

  /** While etcd or the API servers restart, the address stops answering again and again. */
  private static final Duration ONE_INCIDENT = Duration.ofMinutes(1);

  /**
   * The history of the resource, and what this replica has seen in addition, for example while the
   * API was down. Newest first.
   *
   * @param routed addresses that all nodes announce by BGP, so that no node takes them over
   */
  static List<Move> timeline(List<Failover> history, List<Transition> seen, Set<String> routed) {
    return Stream.concat(
            history.stream().map(entry -> of(entry, routed.contains(entry.address()))),
            incidents(seen).stream()
                .filter(run -> !FailoverHistory.contains(history, run.getFirst()))
                .map(Move::of))
        .sorted(NEWEST_FIRST)
        .toList();
  }

  /** The newest entries. Interruptions have a limit of their own, so that they hide no move. */
  public static List<Move> newest(List<Move> all, int moves) {
    List<Move> sorted = all.stream().sorted(NEWEST_FIRST).toList();
    return Stream.concat(
            sorted.stream().filter(move -> !move.isInterruption()).limit(moves),
            sorted.stream().filter(Move::isInterruption).limit(INTERRUPTIONS_SHOWN))
        .sorted(NEWEST_FIRST)
        .toList();
  }

  private boolean isInterruption() {
    return what.startsWith(INTERRUPTION);
  }

  /**
   * Each move alone, and the interruptions of an address that follow each other closely together.
   */
  private static List<List<Transition>> incidents(List<Transition> seen) {
    List<List<Transition>> incidents = new ArrayList<>();
    for (Transition next :
        seen.stream()
            .sorted(Comparator.comparing(Transition::address).thenComparing(Transition::at))
            .toList()) {
      if (incidents.isEmpty() || !continues(incidents.getLast().getLast(), next)) {
        incidents.add(new ArrayList<>());
      }
      incidents.getLast().add(next);
    }
    return incidents;
  }

  private static boolean continues(Transition last, Transition next) {
    return last.address().equals(next.address())
        && last.to().equals(last.from())
        && next.to().equals(next.from())
        && Duration.between(last.end(), next.at()).compareTo(ONE_INCIDENT) <= 0;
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

  /** Only the leader finds out the cause. The outage is the sum, if each part was measured. */
  private static Move of(List<Transition> incident) {
    Transition seen = incident.getFirst();
    List<Integer> outages =
        incident.stream().flatMap(t -> Stream.ofNullable(t.independentOutageMillis())).toList();
    String times =
        incident.size() == 1
            ? ""
            : " (%d times in %d s)"
                .formatted(
                    incident.size(),
                    Duration.between(seen.at(), incident.getLast().end()).toSeconds());
    return new Move(
        seen.at(),
        seen.address().toString(),
        nodes(seen.from(), seen.to()),
        outages.size() == incident.size() ? outages.stream().reduce(0, Integer::sum) : null,
        null,
        seen.to().equals(seen.from()) ? INTERRUPTION + times : "Move (cause not known)",
        false);
  }

  /** The outage for people, such as "250 ms" or "2 min 43 s". */
  public Optional<String> outage() {
    return Optional.ofNullable(outageMillis)
        .map(Duration::ofMillis)
        .map(Timestamps::span)
        .map(span -> FailoverHistory.isLowerBound(what) ? "at least " + span : span);
  }

  /** The same with this cause after its kind. */
  public Move because(String cause) {
    return new Move(at, address, nodes, outageMillis, wokenClients, what + ", " + cause, planned);
  }

  /** The end of a sentence about this move; may be empty. */
  public String woken() {
    return WokenClients.clause(wokenClients);
  }

  private static String nodes(@Nullable String from, String to) {
    return to.equals(from) ? to + " again" : "%s -> %s".formatted(from == null ? "?" : from, to);
  }
}
