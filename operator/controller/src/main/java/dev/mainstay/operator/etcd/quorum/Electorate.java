package dev.mainstay.operator.etcd.quorum;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Voters and the links between them.
 *
 * @param required how many votes a leader needs
 * @param voters ids of the voters that can be counted on
 * @param linked accepts the links that can be counted on
 */
public record Electorate(int required, List<Long> voters, Predicate<Link> linked) {
  public Electorate {
    voters = List.copyOf(voters);
  }

  /**
   * Whether a leader can be elected for certain. That needs a quorum in which everybody reaches
   * everybody. One voter that reaches a quorum is not enough: it gets no vote from those with a
   * longer log, and these may reach too few.
   */
  public boolean canElect() {
    return hasClique(voters, required);
  }

  /** Whether a leader can be elected, whichever {@code count} of these machines fail. */
  public boolean survives(int count, List<Set<Long>> machines) {
    if (count == 0 || machines.isEmpty()) {
      return canElect();
    }
    List<Set<Long>> rest = machines.subList(1, machines.size());
    return without(machines.getFirst()).survives(count - 1, rest)
        && (rest.size() < count || survives(count, rest));
  }

  public Electorate without(Collection<Long> lost) {
    return new Electorate(
        required, voters.stream().filter(id -> !lost.contains(id)).toList(), linked);
  }

  public Electorate over(Predicate<Link> links) {
    return new Electorate(required, voters, links);
  }

  private boolean hasClique(List<Long> among, int size) {
    for (int i = 0; size > 0 && i + size <= among.size(); i++) {
      long first = among.get(i);
      List<Long> reached =
          among.stream().skip(i + 1L).filter(id -> linked.test(Link.of(first, id))).toList();
      if (hasClique(reached, size - 1)) {
        return true;
      }
    }
    return size == 0;
  }
}
