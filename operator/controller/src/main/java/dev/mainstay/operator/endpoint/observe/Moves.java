package dev.mainstay.operator.endpoint.observe;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Groups the observations that several replicas made of the same move of an address. Pure. */
public final class Moves {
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

  private Moves() {}

  /** Moves that every replica has had time to report, each with all transitions that show it. */
  static List<List<Transition>> settled(Collection<Transition> seen, Instant now) {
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

  /** Time until {@link #settled} has the next move that is too new for it now; empty if none is. */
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

  static boolean near(Instant a, Instant b) {
    return Duration.between(a, b).abs().compareTo(SAME) <= 0;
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
}
