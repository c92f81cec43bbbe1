#!/bin/sh
# Adapts the kubeadm configuration of a lab node to its version of Kubernetes.
set -eu
minor=$(cut -d. -f2 /etc/lab/kubernetes.version)
edit() { sed -i "$1" /usr/local/sbin/lab-kubeadm; }

# Since 1.35 a kubelet refuses a host with cgroup v1 by default.
edit '/^kind: KubeletConfiguration$/a failCgroupV1: false'
if [ "$minor" -le 32 ]; then
  # docs/new-cluster.md asks for this gate.
  edit '/^kind: ClusterConfiguration$/a featureGates: {ControlPlaneKubeletLocalMode: true}'
fi
if [ "$minor" -le 31 ]; then
  # The kubelet does not know this setting yet.
  edit '/KubeletCrashLoopBackOffMax/d; /^crashLoopBackOff:/d'
fi
