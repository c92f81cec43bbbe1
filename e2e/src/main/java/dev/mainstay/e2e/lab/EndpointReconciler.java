package dev.mainstay.e2e.lab;

import java.time.Duration;

/**
 * Chooses whether the API servers write the Endpoints of the Service {@code default/kubernetes}.
 */
public final class EndpointReconciler {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration LOOK = Duration.ofSeconds(1);

  /** The new file is written beside the folder, because the kubelet reads every file in it. */
  private static final String SET =
      """
      cd /etc/kubernetes
      sed '/--endpoint-reconciler-type=/d; s/^\\( *\\)- kube-apiserver$/&\\n\\1- '"$1"'/' \\
        manifests/kube-apiserver.yaml >kube-apiserver.yaml
      mv kube-apiserver.yaml manifests/
      """;

  private static final String IS_READY =
      """
      port=$(pgrep -af "^kube-apiserver .*$1" | grep -oP -- '--secure-port=\\K[0-9]+')
      curl -skf -m 3 "https://127.0.0.1:$port/readyz"
      """;

  private EndpointReconciler() {}

  /**
   * Sets {@code --endpoint-reconciler-type} on one API server after the other, and waits until each
   * one is ready with it. All control-plane nodes must run.
   *
   * @param type {@code none}, or the default {@code lease}
   */
  public static void set(KubeadmCluster cluster, String type) {
    String flag = "--endpoint-reconciler-type=" + type;
    for (LabNode node : cluster.controlPlaneNodes()) {
      cluster.exec(node, "bash", "-ec", SET, "-", flag).orThrow(flag + " on " + node.name());
      Waiting.until(
          "the API server of " + node.name() + " is ready with " + flag,
          LIMIT,
          LOOK,
          () -> cluster.exec(node, "bash", "-ec", IS_READY, "-", flag).exitCode() == 0);
    }
  }
}
