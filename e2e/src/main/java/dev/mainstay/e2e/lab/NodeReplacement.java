package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.util.List;

/**
 * Puts a new machine with the same name and address in the place of one that {@link
 * KubeadmCluster#loseControlPlaneNode} has destroyed. It never removes the old member itself.
 */
public record NodeReplacement(KubeadmCluster cluster, LabNode lost, List<String> images) {
  private static final Duration REMOVAL_LIMIT = Duration.ofMinutes(6);

  /** Waits for the removal, joins the new machine, and returns it when it is Ready. */
  public LabNode run() {
    awaitRemoval();
    LabNode machine = boot();
    cluster.join(machine);
    return machine;
  }

  /** Waits until etcd itself no longer lists the member. */
  public void awaitRemoval() {
    Waiting.until(
        "etcd has no member " + lost.name(),
        REMOVAL_LIMIT,
        Duration.ofSeconds(2),
        () -> {
          ExecResult list = Etcdctl.run(cluster, cluster.liveControlPlaneNode(), "member", "list");
          return list.exitCode() == 0 && !list.stdout().contains(", " + lost.name() + ",");
        });
  }

  /**
   * Starts the new machine. Also uploads the certificates, which kubeadm deletes after two hours.
   */
  public LabNode boot() {
    String upload =
        """
        cat >/etc/lab/upload.yaml <<END
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: InitConfiguration
        $(grep -o 'certificateKey: [0-9a-f]*' /etc/lab/kubeadm.yaml)
        ---
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        kubernetesVersion: $(cat /etc/lab/kubernetes.version)
        END
        /usr/local/bin/kubeadm init phase upload-certs --upload-certs --config /etc/lab/upload.yaml
        """;
    cluster
        .exec(cluster.liveControlPlaneNode(), "sh", "-ec", upload)
        .orThrow("upload of the certificates");
    return cluster.addMachine(lost.index(), images);
  }
}
