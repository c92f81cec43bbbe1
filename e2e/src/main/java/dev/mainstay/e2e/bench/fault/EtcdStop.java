package dev.mainstay.e2e.bench.fault;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;

/** Kills the etcd member of a node, and keeps the kubelet from starting it again. */
public record EtcdStop(KubeadmCluster cluster) implements Fault {
  private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
  private static final String AWAY = "/etc/lab/etcd.yaml";

  @Override
  public void strike(LabNode node) {
    cluster
        .exec(node, "sh", "-ec", "mv %s %s; pkill -KILL -x etcd".formatted(MANIFEST, AWAY))
        .orThrow("stopping etcd on " + node.name());
  }

  @Override
  public Duration untilReported() {
    return Duration.ZERO;
  }

  /** Restarts the whole node. Starting only the member takes a minute longer until all is ready. */
  @Override
  public void repair(LabNode node) {
    cluster.exec(node, "mv", AWAY, MANIFEST).orThrow("restoring etcd's manifest on " + node.name());
    var restart = new NodeKill(cluster);
    restart.strike(node);
    restart.repair(node);
  }
}
