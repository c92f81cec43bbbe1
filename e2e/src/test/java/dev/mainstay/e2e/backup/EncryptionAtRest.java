package dev.mainstay.e2e.backup;

import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.lab.ClusterBuilder;
import dev.mainstay.e2e.lab.KubeadmCluster;

/** Lab clusters whose Secrets are encrypted with a key named {@code lab}. */
final class EncryptionAtRest {
  static final String FILE = "/etc/kubernetes/enc/config.yaml";
  static final String CONFIGURATION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers: [{aescbc: {keys: [{name: lab, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]
      """;

  private EncryptionAtRest() {}

  static KubeadmCluster start(ClusterBuilder machines) {
    NewCluster made = NewCluster.of(machines);
    KubeadmCluster cluster = made.cluster();
    cluster.controlPlaneNodes().forEach(node -> cluster.write(node, FILE, CONFIGURATION));
    giveKubeadmTheFlag(cluster);
    made.create();
    made.join();
    return cluster;
  }

  /** A lab node's kubeadm init takes its configuration from this script. */
  static void giveKubeadmTheFlag(KubeadmCluster machines) {
    String edit =
        ("s|^apiServer: {|&extraArgs: [{name: encryption-provider-config, value: %1$s}],"
                + " extraVolumes: [{name: enc, hostPath: %1$s, mountPath: %1$s, pathType: File}], |")
            .formatted(FILE);
    machines
        .exec(machines.nodes().getFirst(), "sed", "-i", edit, "/usr/local/sbin/lab-kubeadm")
        .orThrow("changing kubeadm's configuration");
  }
}
