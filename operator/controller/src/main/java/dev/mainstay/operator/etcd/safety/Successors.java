package dev.mainstay.operator.etcd.safety;

import dev.mainstay.api.v1alpha1.MemberStatus.RaftLag;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.util.Map;

/** Which members may become etcd's next leader. Each feature has its own order among them. */
public final class Successors {
  private Successors() {}

  /** Somebody waits for a drain, so the member may be behind for a moment. */
  public static boolean forDrain(MemberResult member, TopologyView view) {
    return EtcdFacts.participates(member) && view.lag(member) == RaftLag.Current;
  }

  /** A repair can wait, so the member's last status must be within the same limit. */
  public static boolean forRepair(
      MemberResult member, Map<Long, MemberStatus> last, long leaderIndex) {
    MemberStatus own = last.get(member.member().id());
    return EtcdFacts.participates(member)
        && own != null
        && leaderIndex - own.appliedIndex() <= Rules.RAFT_LAG;
  }
}
