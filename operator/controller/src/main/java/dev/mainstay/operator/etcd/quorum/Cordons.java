package dev.mainstay.operator.etcd.quorum;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that are cordoned, and so may go down at any time.
 *
 * @param current false if they are the last ones seen, because no API server answers
 */
public record Cordons(Set<String> nodes, boolean current) {
  static final Cordons NONE = new Cordons(Set.of(), false);

  public Cordons {
    nodes = Set.copyOf(nodes);
  }

  static Cordons of(Round round) {
    return new Cordons(
        Stream.concat(round.nodes().stream(), round.otherNodes().stream())
            .filter(NodeFact::cordoned)
            .map(NodeFact::name)
            .collect(Collectors.toSet()),
        round.apiReachable() || (round.nodes().isEmpty() && round.otherNodes().isEmpty()));
  }
}
