package dev.mainstay.operator.etcd.safety;

import dev.mainstay.api.v1alpha1.MemberStatus.RaftLag;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.Finding;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.TopologyView;

/** Which members may become etcd's next leader. Each feature has its own order among them. */
public final class Successors {
  private Successors() {}

  /** Whether a voter takes part, and has not been behind for longer than a moment. */
  public static boolean mayLead(TopologyView view, Finding member) {
    return member.vote() == Finding.Vote.PARTICIPATING && view.lag(member) == RaftLag.Current;
  }

  /** Repairs ask this too. Unlike a drain, nobody waits for them, so they allow no such moment. */
  public static boolean keepsUpNow(MemberStatus leader, MemberStatus member) {
    return leader.appliedIndex() - member.appliedIndex() <= Rules.RAFT_LAG;
  }
}
