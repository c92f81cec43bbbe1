package dev.mainstay.operator.etcd.safety;

import dev.mainstay.operator.etcd.quorum.Assessment;
import dev.mainstay.operator.etcd.quorum.Link;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.MemberResult.Vote;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Placement;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.ConditionStatus;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What was proven in one round, or in every round of a period.
 *
 * @param sound whether nothing forbade all disruptions, and alarms could be seen
 * @param links that worked. A voter that did not take part has none
 * @param leaving nodes that counted as gone at any time
 * @param spare nodes that neither a virtual IP nor scheduler or controller manager needed
 * @param out nodes whose member was out, also for its peers, or was removed
 */
record Evidence(
    boolean sound, Set<Link> links, Set<String> leaving, Set<String> spare, Set<String> out) {
  static final Evidence NONE = new Evidence(false, Set.of(), Set.of(), Set.of(), Set.of());

  static Evidence of(
      TopologyView view,
      AddressSurvival addresses,
      ComponentHealth components,
      Set<String> leaving) {
    var placement = Placement.of(view.latest(), addresses.nodes());
    return new Evidence(
        Disruption.forbidden(view).isEmpty() && alarmsSeen(view),
        view.links().working(),
        leaving,
        placement.nodes().stream()
            .filter(node -> addresses.ifLost(node, leaving).survives() == ConditionStatus.TRUE)
            .filter(node -> components.onlyOn(node, leaving).isEmpty())
            .collect(Collectors.toSet()),
        placement.nodes().stream()
            .filter(node -> isOut(node, placement))
            .collect(Collectors.toSet()));
  }

  private static boolean isOut(String node, Placement placement) {
    Assessment seen = placement.seen();
    List<MemberResult> own = seen.findings().stream().filter(f -> node.equals(f.node())).toList();
    boolean selected = seen.nodes().stream().anyMatch(fact -> fact.name().equals(node));
    return (selected || !own.isEmpty())
        && Stream.concat(own.stream(), placement.unmatched().stream())
            .allMatch(f -> isOut(f, seen));
  }

  /** A member that only this replica cannot reach still votes, so its peers have to agree. */
  private static boolean isOut(MemberResult member, Assessment seen) {
    if (member.answered()) {
      return member.vote() == Vote.OUT;
    }
    Collection<Performance.Reading> pages = seen.performance().recent().values();
    return !pages.isEmpty()
        && pages.stream()
            .noneMatch(
                peer ->
                    seen.performance()
                        .connected(peer.page(), member.member().id(), seen.leaderId()));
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
        common(spare, other.spare),
        common(out, other.out));
  }

  private static <T> Set<T> common(Set<T> a, Set<T> b) {
    return a.equals(b) ? a : a.stream().filter(b::contains).collect(Collectors.toSet());
  }
}
