package dev.mainstay.e2e.lab;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;

/** Finds and moves the leader of a stacked etcd. All members must run. */
public record EtcdLeader(KubeadmCluster cluster) {
  private record Member(LabNode node, BigInteger id, boolean leads) {}

  /** Returns the node whose member leads. */
  public LabNode node() {
    return Parallel.map(cluster.controlPlaneNodes(), this::member).stream()
        .filter(Member::leads)
        .map(Member::node)
        .findFirst()
        .orElseThrow(() -> new LabException("etcd of " + cluster.name() + " has no leader"));
  }

  /** Hands the leadership over to the member on this node. */
  public void moveTo(LabNode target) {
    Member member = member(target);
    if (!member.leads()) {
      Etcdctl.run(cluster, node(), "move-leader", member.id().toString(16))
          .orThrow("moving etcd's leader to " + target.name());
    }
  }

  private Member member(LabNode node) {
    JsonNode status =
        Etcdctl.run(cluster, node, "endpoint", "status", "-w", "json")
            .json("the status of etcd on " + node.name())
            .at("/0/Status");
    BigInteger id = status.at("/header/member_id").bigIntegerValue();
    return new Member(node, id, id.equals(status.path("leader").bigIntegerValue()));
  }
}
