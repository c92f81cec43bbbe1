package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps one entry in the status for each of the {@link Moves}. Pure. */
public final class FailoverHistory {
  static final int MAX = 20;
  public static final String NOT_MEASURED = "not measured";

  private FailoverHistory() {}

  /** Why an address left a node, and whether that was planned. */
  public record Cause(Kind kind, String text) {}

  /**
   * Adds new moves and completes entries that lacked an independent measurement.
   *
   * @param previous what is in the status; moves before its {@code since} do not count, because the
   *     address may move while the daemons of a new endpoint start
   * @param seen transitions of all replicas, in any order, repeated or not
   * @param cause called once for each new move
   * @return null if there has never been a move
   */
  public static @Nullable FailoverStatus merge(
      @Nullable FailoverStatus previous,
      Collection<Transition> seen,
      Instant now,
      Function<Transition, Cause> cause) {
    List<Failover> stored = entries(previous);
    List<Failover> history = new ArrayList<>(stored);
    long total = previous == null || previous.total() == null ? 0 : previous.total();
    Instant since =
        previous == null || previous.since() == null
            ? Instant.MIN
            : Instant.parse(previous.since());
    List<Transition> counted = seen.stream().filter(t -> !t.at().isBefore(since)).toList();
    for (List<Transition> move : Moves.settled(counted, now)) {
      Transition first = move.getFirst();
      int known = indexOf(history, first);
      if (known < 0) {
        if (tooOld(stored, move) || seenLate(history, move)) {
          continue;
        }
        history.addFirst(entry(move, cause.apply(first)));
        total++;
      } else {
        history.set(known, completed(history.get(known), move));
      }
    }
    history.sort(Comparator.comparing((Failover f) -> Instant.parse(f.at())).reversed());
    List<Failover> kept = List.copyOf(history.subList(0, Math.min(MAX, history.size())));
    return kept.isEmpty()
        ? previous
        : new FailoverStatus(
            total, kept.getFirst(), kept, previous == null ? null : previous.since());
  }

  /** The history of a status, without entries whose time somebody has damaged. */
  public static List<Failover> entries(@Nullable FailoverStatus status) {
    return status == null || status.history() == null
        ? List.of()
        : status.history().stream()
            .filter(move -> Timestamps.parse(move.at()).isPresent())
            .toList();
  }

  /** Whether the status has this entry, perhaps with other measurements. */
  public static boolean contains(@Nullable FailoverStatus status, Failover move) {
    return entries(status).stream()
        .anyMatch(old -> old.address().equals(move.address()) && old.at().equals(move.at()));
  }

  /** Whether the history has an entry for this move. It has none for interruptions. */
  public static boolean contains(List<Failover> history, Transition t) {
    return !t.to().equals(t.from()) && indexOf(history, t) >= 0;
  }

  private static int indexOf(List<Failover> history, Transition t) {
    for (int i = 0; i < history.size(); i++) {
      Failover f = history.get(i);
      if (f.address().equals(t.address().toString())
          && f.to().equals(t.to())
          && Moves.near(Instant.parse(f.at()), t.at())) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Whether the history may already have dropped this move because it was full. Replicas may still
   * report it, each with a time of its own, and the cut may fall between addresses that moved
   * together. The old holder's time can be much later. A move that follows a kept one of its
   * address was not dropped.
   */
  private static boolean tooOld(List<Failover> history, List<Transition> move) {
    Transition t = move.getFirst();
    return history.size() >= MAX
        && (onlyOldHolderSaw(move)
            || !t.at().isAfter(Instant.parse(history.getLast().at()).plus(Moves.SAME)))
        && history.stream()
            .filter(f -> f.address().equals(t.address().toString()))
            .noneMatch(f -> Instant.parse(f.at()).isBefore(t.at()));
  }

  /**
   * A node that hears nothing or stands still keeps the address, so its replica sees the move only
   * after the repair.
   */
  private static boolean seenLate(List<Failover> history, List<Transition> move) {
    Transition first = move.getFirst();
    return onlyOldHolderSaw(move)
        && history.stream()
            .filter(f -> f.address().equals(first.address().toString()))
            .filter(f -> first.observer().equals(f.from()) || first.observer().equals(f.to()))
            .filter(f -> Instant.parse(f.at()).isBefore(first.at()))
            .max(Comparator.comparing(f -> Instant.parse(f.at())))
            .filter(f -> first.observer().equals(f.from()))
            .isPresent();
  }

  private static boolean onlyOldHolderSaw(List<Transition> move) {
    return move.stream().allMatch(t -> t.observer().equals(t.from()));
  }

  private static Failover entry(List<Transition> move, Cause cause) {
    Transition first = move.getFirst();
    String from =
        move.stream().map(Transition::from).filter(Objects::nonNull).findFirst().orElse(null);
    Integer outage = independentOutage(move, from, first.to());
    return new Failover(
        first.address().toString(),
        from,
        first.to(),
        first.at().truncatedTo(ChronoUnit.MILLIS).toString(),
        outage,
        outageText(outage, cause.text()),
        cause.kind(),
        cause.text(),
        observers(List.of(), move),
        null);
  }

  private static String outageText(@Nullable Integer millis, String cause) {
    return millis == null ? NOT_MEASURED : (isLowerBound(cause) ? ">=" : "") + millis + "ms";
  }

  /** After a partial failure, the small probes may have passed while requests did not. */
  public static boolean isLowerBound(String cause) {
    return cause.contains(PartialFailures.CAUSE);
  }

  private static Failover completed(Failover old, List<Transition> move) {
    Integer measured =
        old.outageMillis() != null
            ? old.outageMillis()
            : independentOutage(move, old.from(), old.to());
    return new Failover(
        old.address(),
        old.from(),
        old.to(),
        old.at(),
        measured,
        outageText(measured, old.cause()),
        old.kind(),
        old.cause(),
        observers(old.observers() == null ? List.of() : old.observers(), move),
        old.wokenClients());
  }

  /**
   * The longest outage that a replica measured on a node other than the old and the new holder;
   * null if there is no such replica.
   */
  private static @Nullable Integer independentOutage(
      List<Transition> move, @Nullable String from, String to) {
    return move.stream()
        .flatMap(t -> Stream.ofNullable(t.independentOutageMillis(from, to)))
        .map(millis -> Math.min(millis, 86_400_000))
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  private static List<String> observers(List<String> known, List<Transition> move) {
    TreeSet<String> all = new TreeSet<>(known);
    move.forEach(t -> all.add(t.observer()));
    return all.stream().limit(16).toList();
  }
}
