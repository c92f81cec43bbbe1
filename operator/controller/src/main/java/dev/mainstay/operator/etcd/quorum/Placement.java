package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.quorum.MemberResult.Vote;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which members go down with which nodes. In a stacked etcd, a voter whose node is not known may be
 * on any node that has no other working voter.
 *
 * @param nodes all nodes that matter, ascending: the selected ones, those with a member, and those
 *     that may hold a virtual IP
 */
public record Placement(Assessment seen, Set<String> nodes) {
  public static Placement of(Assessment seen, Set<String> addressNodes) {
    Set<String> nodes = new TreeSet<>(addressNodes);
    seen.nodes().forEach(node -> nodes.add(node.name()));
    seen.findings().stream().map(MemberResult::node).filter(n -> n != null).forEach(nodes::add);
    return new Placement(seen, Collections.unmodifiableSet(nodes));
  }

  /** Ids of the members that are known to run on these nodes. */
  public Set<Long> membersOn(Collection<String> names) {
    return ids(f -> f.node() != null && names.contains(f.node()));
  }

  /** The members whose node is not known. */
  public List<MemberResult> unmatched() {
    return seen.findings().stream().filter(f -> f.node() == null).toList();
  }

  /** Ids of this member and of all others with one of its addresses. */
  public Set<Long> machineOf(MemberResult member) {
    Set<String> hosts = Hosts.of(member.member());
    hosts.removeIf(Hosts::isLoopback);
    return ids(f -> f.equals(member) || !Collections.disjoint(hosts, Hosts.of(f.member())));
  }

  /** Whether a member that matches no node may run on this one. */
  public boolean mayHide(String node) {
    return !seen.nodes().isEmpty()
        && ids(f -> node.equals(f.node()) && f.vote() == Vote.PARTICIPATING).isEmpty();
  }

  /** Whether a leader can be elected without these nodes, wherever the unmatched members run. */
  public boolean survives(Electorate voters, Set<String> lost) {
    return voters
        .without(membersOn(lost))
        .survives(
            (int) lost.stream().filter(this::mayHide).count(),
            unmatched().stream().map(this::machineOf).distinct().toList());
  }

  /**
   * The cordoned nodes that matter. Some sites keep their whole control plane cordoned, and then it
   * has no meaning.
   */
  public Set<String> leaving(Cordons cordons) {
    Collection<String> controlPlane =
        seen.nodes().isEmpty() ? nodes : seen.nodes().stream().map(NodeFact::name).toList();
    Set<String> leaving = new TreeSet<>(nodes);
    leaving.retainAll(cordons.nodes());
    if (leaving.containsAll(controlPlane)) {
      leaving.removeAll(controlPlane);
    }
    return leaving;
  }

  private Set<Long> ids(Predicate<MemberResult> wanted) {
    return seen.findings().stream()
        .filter(wanted)
        .map(f -> f.member().id())
        .collect(Collectors.toSet());
  }
}
