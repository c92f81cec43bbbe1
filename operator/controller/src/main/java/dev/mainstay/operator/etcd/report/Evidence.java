package dev.mainstay.operator.etcd.report;

import dev.mainstay.operator.etcd.quorum.Finding.Vote;
import dev.mainstay.operator.etcd.quorum.Link;
import dev.mainstay.operator.etcd.quorum.Placement;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.Truth;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What was proven in one round, or in every round of a period.
 *
 * @param sound whether nothing forbade all disruptions, and alarms could be seen
 * @param links that worked. A voter that did not take part has none
 * @param leaving nodes that were cordoned at any time
 * @param spare nodes that the virtual IPs did not need
 */
record Evidence(boolean sound, Set<Link> links, Set<String> leaving, Set<String> spare) {
  static final Evidence NONE = new Evidence(false, Set.of(), Set.of(), Set.of());

  static Evidence of(TopologyView view, AddressSurvival addresses) {
    var placement = Placement.of(view.latest(), addresses.nodes());
    Set<String> leaving = placement.leaving(view.cordons());
    return new Evidence(
        Disruption.forbidden(view).isEmpty() && alarmsSeen(view),
        view.links().working(),
        leaving,
        placement.nodes().stream()
            .filter(node -> addresses.ifLost(node, leaving).survives() == Truth.TRUE)
            .collect(Collectors.toSet()));
  }

  /** Every member lists all alarms in its status, but one that is cut off misses new ones. */
  static boolean alarmsSeen(TopologyView view) {
    return view.latest().findings().stream()
        .anyMatch(f -> f.vote() == Vote.PARTICIPATING && f.status() != null);
  }

  /** What was proven in both. */
  Evidence and(Evidence other) {
    return new Evidence(
        sound && other.sound,
        common(links, other.links),
        Stream.concat(leaving.stream(), other.leaving.stream()).collect(Collectors.toSet()),
        common(spare, other.spare));
  }

  private static <T> Set<T> common(Set<T> a, Set<T> b) {
    return a.equals(b) ? a : a.stream().filter(b::contains).collect(Collectors.toSet());
  }
}
