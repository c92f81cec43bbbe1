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
  OTHER
}
