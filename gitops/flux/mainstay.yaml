# The CRDs, the operator, and the resources, which wait for the CRDs. Flux needs no health check: it reads the
# conditions Ready, Reconciling and Stalled.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: mainstay, namespace: flux-system}
spec:
  interval: 10m
  url: https://git.example.com/mainstay.git
  ref: {branch: main}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: mainstay-crds, namespace: flux-system}
spec:
  interval: 10m
  sourceRef: {kind: GitRepository, name: mainstay}
  path: ./crds/generated
  prune: false
  wait: true
---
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
  # The operator needs the CRDs, which the Kustomization above applies at the same time.
  install: {remediation: {retries: -1}}
  values:
    crds: {enabled: false}
    # Change both: the image that make push has pushed.
    operator: {image: {repository: registry.example.com/mainstay/mainstay, tag: v1}}
    dataplane: {image: {repository: registry.example.com/mainstay/mainstay, tag: v1}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: control-plane, namespace: flux-system}
spec:
  interval: 10m
  dependsOn: [{name: mainstay-crds}]
  sourceRef: {kind: GitRepository, name: mainstay}
  path: ./gitops/control-plane
  prune: false
  wait: true
  timeout: 10m
