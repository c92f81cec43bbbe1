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
      reconcileStrategy: Revision # the version of the chart changes only with a release
      sourceRef: {kind: GitRepository, name: mainstay, namespace: flux-system}
  values:
    crds: {enabled: false}
    # Change both: the image that make push has pushed.
    operator: {image: {repository: registry.example.com/mainstay/mainstay, tag: v1}}
    dataplane: {image: {repository: registry.example.com/mainstay/mainstay, tag: v1}}
