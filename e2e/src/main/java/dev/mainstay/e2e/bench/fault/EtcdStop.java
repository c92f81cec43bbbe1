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

  /** Also restarts the API server, which would wait up to a minute before it tries etcd again. */
  @Override
  public void repair(LabNode node) {
    String script =
        """
        mv %s %s
        until pgrep -x etcd; do sleep 0.3; done
        pgrep -x kube-apiserver | xargs -r kill -s KILL
        """
            .formatted(AWAY, MANIFEST);
    cluster.exec(node, "sh", "-ec", script).orThrow("starting etcd on " + node.name());
  }
}
