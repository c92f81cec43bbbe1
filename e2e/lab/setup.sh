#!/usr/bin/env bash
# bash e2e/lab/setup.sh [WHAT]: what the lab needs on this machine. Can be repeated.
#   engine  a Docker engine: found, or Debian's installed and started (root); else exit 3 with what is missing
#   base    debian:trixie-slim, the only base image: present, pulled, or made with debootstrap
#   nodes   Kubernetes, etcd, Helm and crictl, downloaded or else built; the node image; their programs for the host
#   test-tools  what only tests need: an S3 server, age, Prometheus, Debian 12's nft, and the checkers of scripts and workflows
#   images  nodes and test-tools
#   toolbox the container with JDK 25, for machines that have none (run.sh builds it when needed)
#   kube-vip  kube-vip from its Go module, for the provider KubeVip
#   peers   the same, and keepalived with HAProxy as in the kubeadm document (for make bench-failover and bench-idle)
#   service-peers  kube-vip and MetalLB from their Go modules (for make bench-services)
#   load-balancer-tests  Kubernetes' e2e.test, the image agnhost and CoreDNS, on top of nodes (for make test-load-balancers)
#   flux    Flux's source, kustomize and Helm controllers from their Go modules, and a Git server (for make e2e-all)
#   neighbours  Flannel, CoreDNS, and nodes with firewalld (for make e2e-all)
#   etcd-previous  etcd of the minor version before the nodes', on top of nodes and alone with etcdctl (for make e2e-all)
#   ansible Ansible with kubernetes.core, for the play that reboots nodes (for make e2e-all)
#   browser Chromium, for the status page (for make e2e-all)
#   helm4   Helm 4, as e2e/target/bin/helm4 (for make e2e-all)
#   previous  chart and image of the previous version of Mainstay (for make e2e-all)
#   kubernetes VERSION  nodes with another version; tests use them with MAINSTAY_KUBERNETES=VERSION
#   kubernetes-previous  nodes with the previous minor version, which kubeadm can upgrade (for make e2e-all)
#   kubernetes-next  nodes with a newer version, the etcd that its kubeadm asks for, and containerd 2 (for make e2e-all)
#   prometheus-operator  the Prometheus operator from its Go module, with Prometheus (for make e2e-all)
#   release the files of make release, in e2e/target/lab/dist (for make e2e-all)
#   vm      qemu with a Debian 13 (for make test-vm)
#   all     engine, base, images
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

case ${1:-all} in
  engine | base | previous) bash "$LAB/$1.sh" ;;
  release)
    version=$(sed -n 's/^version: //p' "$ROOT/helm/mainstay/Chart.yaml")
    bash "$ROOT/operator/images/release.sh" "$version" registry.example.com e2e/target/lab
    ;;
  images) bash "$LAB/setup.sh" nodes && bash "$LAB/images.sh" test-tools ;;
  nodes | test-tools | toolbox | kube-vip | peers | service-peers | load-balancer-tests | flux | neighbours | etcd-previous | ansible | browser | helm4 | kubernetes | kubernetes-previous | kubernetes-next | prometheus-operator | vm)
    bash "$LAB/base.sh" && bash "$LAB/images.sh" "$@"
    ;;
  all)
    bash "$LAB/preflight.sh" lab
    bash "$LAB/engine.sh"
    bash "$LAB/setup.sh" images
    say "lab: ready"
    ;;
  *)
    sed -n 's/^# //p' "${BASH_SOURCE[0]}" >&2
    exit 2
    ;;
esac
