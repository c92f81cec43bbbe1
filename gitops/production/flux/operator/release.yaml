apiVersion: v1
kind: Namespace
metadata:
  name: mainstay-system
  labels: {pod-security.kubernetes.io/enforce: privileged}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: mainstay, namespace: mainstay-system}
spec:
  interval: 10m
  chart:
    spec:
      chart: ./helm/mainstay
      valuesFiles: [./helm/mainstay/values.yaml, ./helm/mainstay/values-production.yaml]
      reconcileStrategy: Revision # the version of the chart changes only with a release
      sourceRef: {kind: GitRepository, name: mainstay, namespace: flux-system}
  # By default, a release that has failed stays failed until the next commit.
  install: {strategy: {name: RetryOnFailure, retryInterval: 1m}}
  upgrade: {strategy: {name: RetryOnFailure, retryInterval: 1m}}
  # Every commit is an upgrade, and by default Flux would wait for the pod of a node that is down. So wait for a
  # majority. Only two pods are replaced at a time, so an image that does not start never reaches it.
  healthCheckExprs:
  - apiVersion: apps/v1
    kind: DaemonSet
    current: >-
      status.?observedGeneration.orValue(0) == metadata.generation &&
      status.?updatedNumberScheduled.orValue(0) * 2 > status.desiredNumberScheduled &&
      status.?numberAvailable.orValue(0) * 2 > status.desiredNumberScheduled
  values:
    crds: {enabled: false}
    # Change it: the image that make push has pushed.
    image: {repository: registry.example.com/mainstay, tag: v1}
