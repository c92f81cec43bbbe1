package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Warnings;
import java.util.List;
import java.util.Optional;

/**
 * A voter that takes no part and whose Node is gone. A new Node of that name does not change this.
 */
record LostMember(RepairFacts facts, MemberResult member) {
  static List<LostMember> all(RepairFacts facts) {
    EtcdFacts seen = facts.seen();
    return seen.view().latest().findings().stream()
        .filter(f -> seen.targets().stacked() && !f.member().learner() && !f.good())
        .filter(f -> seen.finding(f.member().id()).filter(MemberResult::good).isEmpty())
        .map(f -> new LostMember(facts, f))
        .filter(LostMember::nodeGone)
        .toList();
  }

  /** The resource's own warning serves a replica that started after the new Node appeared. */
  private boolean nodeGone() {
    return consented()
        || facts.memory().absences().of(member).nodeLost()
        || facts.warned().test(warning(""));
  }

  private boolean consented() {
    return facts
        .recordedNode(member)
        .filter(n -> !facts.nodeUids().getOrDefault(n.node(), n.nodeUID()).equals(n.nodeUID()))
        .isPresent();
  }

  Proposal proposal() {
    return new Proposal(ActionType.RemoveOrphan, member.member().id());
  }

  /** Whether the operator removes it, as soon as there is no {@link #obstacle}. */
  boolean automatic() {
    return facts.allowed() && consented() && !Attempts.givenUp(facts, proposal());
  }

  /** Why nobody should remove it now. */
  Optional<String> obstacle() {
    return Gates.againstRepair(facts.seen(), facts.memory(), proposal())
        .or(facts::obstacle)
        .or(() -> facts.memory().absences().doubt(facts.seen(), member));
  }

  /** An early join may leave no trace here: its etcd crashes before it sends anything. */
  String task() {
    return "Removal of member %s, whose Node was deleted. A machine that tried to join before the removal needs kubeadm reset and a new join."
        .formatted(name());
  }

  Warning warning() {
    // The last round of probes may be older than the deletion.
    String earlyJoin =
        member.node() == null || RepairFacts.DELETED.equals(facts.nodeUids().get(member.node()))
            ? "If a join was tried already, run kubeadm reset on that machine, wait for the removal, and join again."
            : "The new Node %s has its name or address, and can make it look alive. If that is a new machine, run kubeadm reset there, delete that Node, wait for the removal, and join again."
                .formatted(member.node());
    boolean kubeadm = facts.seen().targets().layout() == Layout.KUBEADM;
    return warning(
        removal()
            + (kubeadm ? " " + earlyJoin : "")
            + " See docs/maintenance.md#replace-a-dead-node.");
  }

  private String removal() {
    Optional<String> obstacle = obstacle().map(why -> ", but not yet: " + why);
    if (automatic()) {
      return "Mainstay will remove it" + obstacle.orElse(".");
    }
    String command =
        Recommender.command(facts.seen(), facts.memory(), proposal())
            .map(text -> " with `" + text + "`.")
            .orElse(" with your distribution's tools.");
    return whyByHand()
        + obstacle
            .map(why -> "The command to remove it will appear here" + why)
            .orElse("Remove it" + command);
  }

  private String whyByHand() {
    if (!facts.allowed()) {
      return "";
    }
    return consented()
        ? "Mainstay's attempts have failed; see status.repairs.actions. "
        : "Mainstay removes only a kubeadm member whose Node it saw, and then saw deleted, in the mode Repair. ";
  }

  private Warning warning(String advice) {
    return Warnings.of(
        EtcdReason.MEMBER_BLOCKS_JOIN,
        name(),
        "Member %s has lost its Node, and will block the join of a control-plane node. %s"
            .formatted(name(), advice));
  }

  private String name() {
    String id = Member.hex(member.member().id());
    return member.member().name().isEmpty()
        ? id
        : "%s (%s)".formatted(Excerpt.cut(member.member().name(), 253), id);
  }
}
