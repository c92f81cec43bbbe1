package dev.mainstay.e2e.bench.fault;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;

/** Kills the etcd member of a node, and keeps the kubelet from starting it again. */
public record EtcdStop(KubeadmCluster cluster) implements Fault {
  @Override
  public void strike(LabNode node) {
    cluster.faults().stopEtcd(node);
  }

  @Override
  public Duration untilReported() {
    return Duration.ZERO;
  }

  @Override
  public void repair(LabNode node) {
    cluster.faults().restartWithEtcd(node);
  }
}
