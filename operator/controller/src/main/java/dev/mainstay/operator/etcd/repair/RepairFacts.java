package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.MemberNode;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.Assessment;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the decision about a repair depends on.
 *
 * @param allowed whether both the resource and the chart allow the repairs of the mode Repair
 * @param mayMoveSlowLeader whether both allow that
 * @param before the repairs so far
 * @param nodeUids by name, as just read from the API server: {@link #DELETED} for a Node that does
 *     not exist, and no entry if the read failed
 * @param guard null without the drain guard
 * @param warned tells whether the resource's status already has a warning
 * @param callError how the request of the running repair failed; empty if that is not known
 */
public record RepairFacts(
    EtcdFacts seen,
    RepairMemory memory,
    boolean allowed,
    boolean mayMoveSlowLeader,
    RepairStatus before,
    Map<String, String> nodeUids,
    @Nullable GuardStatus guard,
    Predicate<Warning> warned,
    String callError) {
  public static final String DELETED = "";

  /** The Nodes to read. Only with kubeadm: k3s and RKE2 remove their members themselves. */
  public static List<String> nodesToRead(EtcdFacts seen, RepairStatus before) {
    return Stream.concat(
            seen.view().latest().findings().stream().flatMap(f -> Stream.ofNullable(f.node())),
            before.nodes().stream().map(MemberNode::node))
        .filter(_ -> seen.targets().layout() == Layout.KUBEADM)
        .distinct()
        .toList();
  }

  Optional<MemberNode> recordedNode(MemberResult member) {
    String id = Member.hex(member.member().id());
    return before.nodes().stream().filter(node -> node.memberId().equals(id)).findFirst();
  }

  /** Whether the drain guard or a repair has asked for another leader within this time. */
  boolean leaderMovedWithin(Duration span) {
    return Stream.concat(
            before.leaderMoves().stream(),
            Stream.ofNullable(guard).flatMap(g -> g.leaderMoves().stream()))
        .anyMatch(move -> Timestamps.within(move.time(), span, seen.now()));
  }

  /** What speaks against any repair now; empty if nothing does. */
  Optional<String> obstacle() {
    Assessment latest = seen.view().latest();
    if (seen.leader().filter(l -> l.member().id() == latest.leaderId()).isEmpty()
        || latest.quorum().filter(q -> q.margin() >= 0).isEmpty()) {
      return Optional.of("etcd's leader and a quorum must answer from here.");
    }
    if (!latest.alarms().isEmpty()) {
      return Optional.of("etcd has an alarm; see the condition AlarmsClear.");
    }
    return Optional.empty();
  }
}
