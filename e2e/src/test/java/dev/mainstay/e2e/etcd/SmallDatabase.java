package dev.mainstay.e2e.etcd;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.regex.Pattern;

/** A stacked etcd with a quota that a test can reach. */
record SmallDatabase(KubeadmCluster cluster) {
  static final Duration SOON = Duration.ofMinutes(2);
  static final Duration LOOK = Duration.ofSeconds(1);

  /** A step of the text page: the word after "On", and the command in the next line. */
  static final Pattern STEP = Pattern.compile("(?m)^ ?\\d+\\. On ([^ ,]+).*\\n(?! ?\\d+\\. )(.+)$");

  /**
   * Replaces the manifest in one step. If it were missing for a moment, the kubelet would wait
   * minutes for the API to delete the mirror pod.
   */
  void setQuota(LabNode node, long bytes) {
    run(
        node,
        "bash",
        """
        set -e
        cd /etc/kubernetes
        sed 's/^\\( *\\)- etcd$/&\\n\\1- --quota-backend-bytes=%d/' manifests/etcd.yaml >etcd.new
        mv etcd.new manifests/etcd.yaml
        """
            .formatted(bytes));
    Waiting.until(
        "etcd on " + node.name() + " has the small quota",
        SharedCluster.LONG,
        LOOK,
        () -> !cluster.faults().processes(node, "^etcd --quota-backend-bytes").isEmpty());
  }

  void restartReplica(LabNode node) {
    run(node, "sh", "crictl stop $(crictl ps -q --name '^operator$')");
  }

  boolean takesWrite(String name) {
    String write =
        "kubectl create configmap " + name + " --dry-run=client -o json | kubectl apply -f -";
    return cluster.exec(cluster.nodes().getFirst(), "sh", "-c", write).exitCode() == 0;
  }

  String run(LabNode node, String shell, String command) {
    return cluster.exec(node, SOON, shell, "-c", command).orThrow(node.name() + ": " + command);
  }
}
