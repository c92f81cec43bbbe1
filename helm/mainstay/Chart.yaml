apiVersion: v2
name: mainstay
description: Keeps a self-managed Kubernetes control plane reachable, and reports how many more failures it tolerates.
type: application
version: 0.7.0
appVersion: "0.7.0"
# ip() and cidr() in the CRDs' rules exist since 1.31.
kubeVersion: ">=1.31.0-0"
keywords:
- control-plane
- high-availability
- keepalived
- haproxy
- etcd
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
