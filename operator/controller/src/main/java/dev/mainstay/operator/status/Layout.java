package dev.mainstay.operator.status;

/**
 * The distribution whose etcd certificates are on this node. Their place tells where its other
 * files are, and which commands work there.
 */
public enum Layout {
  KUBEADM,
  K3S,
  RKE2,
  /** Another folder, other names of files, or nothing found. No command is known to work. */
  OTHER;

  /** Whether it is k3s or RKE2, which share most of their code and their settings. */
  public boolean rancher() {
    return this == K3S || this == RKE2;
  }

  /** Only for k3s and RKE2: where a server's settings are, and how a change takes effect. */
  public String configuration() {
    return this == K3S
        ? "/etc/rancher/k3s/config.yaml, then systemctl restart k3s"
        : "/etc/rancher/rke2/config.yaml, then systemctl restart rke2-server";
  }
}
