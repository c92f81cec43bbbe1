package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Combines the observations that several replicas made of the same move into one entry. Pure. */
public final class FailoverHistory {
  /** Two moves to the same node within this time are one move that two replicas saw. */
  static final Duration SAME = Duration.ofSeconds(5);

  /** Time that the other replicas have to report a move before its entry is written. */
  static final Duration SETTLE = Duration.ofSeconds(3);

  /**
   * If a change of holder is undone within this time, it does not count as a move. Even with the
   * fastest profile a takeover takes three advertisements of 50 ms each, so no node can lose an
   * address and win it back so fast. If two nodes have the address, their announcements send a
   * client to the other node and back.
   */
  static final Duration GLANCE = Duration.ofMillis(250);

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
    for (List<Transition> move : moves(counted, now)) {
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

  /**
   * Changes of holder. If the same observer saw a change undone at once, both are left out. In a
   * longer series of such changes the first one is kept if the last one was not undone.
   */
  private static List<Transition> withoutGlances(Collection<Transition> seen) {
    List<List<Transition>> runs = new ArrayList<>();
    seen.stream()
        .filter(t -> !Objects.equals(t.from(), t.to()))
        .distinct()
        .sorted(
            Comparator.comparing(Transition::observer)
                .thenComparing(Transition::address)
                .thenComparing(Transition::at))
        .forEach(
            t -> {
              if (runs.isEmpty() || !undoes(t, runs.getLast().getLast())) {
                runs.add(new ArrayList<>());
              }
              runs.getLast().add(t);
            });
    return runs.stream().filter(run -> run.size() % 2 == 1).map(List::getFirst).toList();
  }

  private static boolean undoes(Transition t, Transition before) {
    return t.observer().equals(before.observer())
        && t.address().equals(before.address())
        && before.to().equals(t.from())
        && t.to().equals(before.from())
        && Duration.between(before.at(), t.end()).compareTo(GLANCE) <= 0;
  }

  /** Moves that every replica has had time to report, each with all transitions that show it. */
  private static List<List<Transition>> moves(Collection<Transition> seen, Instant now) {
    List<List<Transition>> moves = new ArrayList<>();
    withoutGlances(seen).stream()
        .sorted(Comparator.comparing(Transition::at))
        .forEach(
            t -> {
              Optional<List<Transition>> same =
                  moves.stream().filter(m -> sameMove(m.getFirst(), t)).findFirst();
              same.orElseGet(
                      () -> {
                        moves.add(new ArrayList<>());
                        return moves.getLast();
                      })
                  .add(t);
            });
    // A move is in the future if the leader's clock is behind the others.
    moves.removeIf(
        move ->
            move.stream()
                .allMatch(t -> Duration.between(t.end(), now).abs().compareTo(SETTLE) <= 0));
    return moves;
  }

  /** Time until {@link #merge} takes the next move that is too new for it now; empty if none is. */
  public static Optional<Duration> settling(Collection<Transition> seen, Instant now) {
    return seen.stream()
        .map(t -> Duration.between(now, t.end().plus(SETTLE)))
        .filter(left -> !left.isNegative())
        .min(Comparator.naturalOrder())
        .map(left -> left.plusMillis(1));
  }

  private static boolean sameMove(Transition a, Transition b) {
    return a.address().equals(b.address()) && a.to().equals(b.to()) && near(a.at(), b.at());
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
          && near(Instant.parse(f.at()), t.at())) {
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
            || !t.at().isAfter(Instant.parse(history.getLast().at()).plus(SAME)))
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

  private static boolean near(Instant a, Instant b) {
    return Duration.between(a, b).abs().compareTo(SAME) <= 0;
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
