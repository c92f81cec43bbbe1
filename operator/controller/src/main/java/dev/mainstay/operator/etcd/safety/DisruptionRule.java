package dev.mainstay.operator.etcd.safety;

import dev.mainstay.operator.etcd.quorum.Electorate;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Placement;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.AddressSurvival.Outlook;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ControlPlaneComponent;
import dev.mainstay.operator.status.EtcdReason;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges every node, and every member whose node is not known. It uses the last round as it is, and
 * waits for no second one.
 */
final class DisruptionRule {
  /** What stands against taking a node down, the most serious first. */
  enum Objection {
    QUORUM(ConditionStatus.FALSE, EtcdReason.TOLERANCE_EXHAUSTED),
    UNMATCHED(ConditionStatus.FALSE, EtcdReason.MEMBER_WITHOUT_NODE),
    LINK_BROKEN(ConditionStatus.FALSE, EtcdReason.LINK_BROKEN),
    CORDON(ConditionStatus.FALSE, EtcdReason.NODE_CORDONED),
    ADDRESS(ConditionStatus.FALSE, EtcdReason.ADDRESS_NOT_REDUNDANT),
    COMPONENT(ConditionStatus.FALSE, EtcdReason.COMPONENT_NOT_REDUNDANT),
    ALARMS_UNKNOWN(ConditionStatus.UNKNOWN, EtcdReason.ALARMS_UNKNOWN),
    LINKS_UNKNOWN(ConditionStatus.UNKNOWN, EtcdReason.LINKS_UNKNOWN),
    ADDRESS_UNKNOWN(ConditionStatus.UNKNOWN, EtcdReason.ADDRESS_UNKNOWN),
    SETTLING(ConditionStatus.FALSE, EtcdReason.SETTLING),
    NONE(ConditionStatus.TRUE, EtcdReason.TOLERANCE_AVAILABLE);

    final ConditionStatus allowed;
    final EtcdReason reason;

    Objection(ConditionStatus allowed, EtcdReason reason) {
      this.allowed = allowed;
      this.reason = reason;
    }
  }

  /**
   * The result for one node, or for one member without a known node.
   *
   * @param members ids of the members that it is about
   * @param outlooks for the virtual IPs, one for each node that it may be
   */
  record Ruling(
      String title,
      @Nullable String node,
      Set<Long> members,
      Objection objection,
      List<Outlook> outlooks) {}

  private final TopologyView view;
  private final AddressSurvival addresses;
  private final ComponentHealth components;
  private final Evidence steady;
  private final Placement placement;
  private final Set<String> leaving;

  /** {@code steady}: what all recent rounds have proven. {@code leaving} count as gone. */
  DisruptionRule(
      TopologyView view,
      AddressSurvival addresses,
      ComponentHealth components,
      Evidence steady,
      Set<String> leaving) {
    this.view = view;
    this.addresses = addresses;
    this.components = components;
    this.steady = steady;
    this.placement = Placement.of(view.latest(), addresses.nodes());
    this.leaving = leaving;
  }

  /** The cordoned nodes that count as gone. */
  Set<String> leaving() {
    return leaving;
  }

  /** The components that the cluster would lose with this node. */
  List<ControlPlaneComponent> onlyOn(String node) {
    return components.onlyOn(node, leaving);
  }

  List<Ruling> rulings() {
    Electorate all = view.links().electorate(view.latest());
    List<Ruling> rulings = new ArrayList<>();
    for (String node : placement.nodes()) {
      Set<String> lost = Set.of(node);
      Set<Long> members = placement.membersOn(lost);
      List<Outlook> outlooks = outlooks(lost);
      Objection objection = objection(all.without(members), lost, lost, outlooks);
      rulings.add(new Ruling(node, node, members, objection, outlooks));
    }
    List<String> possible = placement.nodes().stream().filter(placement::mayHide).toList();
    for (MemberResult member : placement.unmatched()) {
      Electorate others = all.without(placement.machineOf(member));
      Set<String> nodes = member.good() ? Set.copyOf(possible) : Set.of();
      List<Outlook> outlooks = outlooks(nodes);
      Objection objection = objection(others, Set.of(), nodes, outlooks);
      rulings.add(
          new Ruling(member.title(), null, Set.of(member.member().id()), objection, outlooks));
    }
    return rulings;
  }

  private List<Outlook> outlooks(Set<String> nodes) {
    return nodes.stream().map(node -> addresses.ifLost(node, leaving)).toList();
  }

  /**
   * Each step counts on less than the one before, so the first that fails names the cause.
   *
   * @param others the voters that are not known to go down
   * @param lost the node that goes down; empty if it is not known
   * @param possible the nodes of which it is one
   */
  private Objection objection(
      Electorate others, Set<String> lost, Set<String> possible, List<Outlook> outlooks) {
    Electorate connected = others.over(link -> true);
    Electorate proven = others.over(view.links().working()::contains);
    if (!connected.canElect()) {
      return Objection.QUORUM;
    }
    if (!placement.survives(connected, lost)) {
      return Objection.UNMATCHED;
    }
    if (!placement.survives(others, lost)) {
      return Objection.LINK_BROKEN;
    }
    if (!placement.survives(others, union(lost, leaving))) {
      return Objection.CORDON;
    }
    if (any(outlooks, ConditionStatus.FALSE)) {
      return Objection.ADDRESS;
    }
    if (possible.stream().anyMatch(node -> !onlyOn(node).isEmpty())) {
      return Objection.COMPONENT;
    }
    if (!Evidence.alarmsSeen(view)) {
      return Objection.ALARMS_UNKNOWN;
    }
    if (!placement.survives(proven, union(lost, leaving))) {
      return Objection.LINKS_UNKNOWN;
    }
    if (any(outlooks, ConditionStatus.UNKNOWN)) {
      return Objection.ADDRESS_UNKNOWN;
    }
    boolean settled =
        steady.sound()
            && steady.spare().containsAll(possible)
            && placement.survives(
                others.over(link -> steady.links().contains(link) && view.links().counts(link)),
                union(lost, steady.leaving()));
    return settled ? Objection.NONE : Objection.SETTLING;
  }

  private static boolean any(List<Outlook> outlooks, ConditionStatus survives) {
    return outlooks.stream().anyMatch(outlook -> outlook.survives() == survives);
  }

  private static Set<String> union(Set<String> a, Set<String> b) {
    Set<String> both = new HashSet<>(a);
    both.addAll(b);
    return both;
  }
}
