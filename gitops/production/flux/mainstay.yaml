# Three parts: first the CRDs, then the operator and the resources. The resources need no health check: Flux
# reads the conditions Ready, Reconciling and Stalled.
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
  retryInterval: 1m
  sourceRef: {kind: GitRepository, name: mainstay}
  path: ./crds/generated
  prune: false
  wait: true
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: mainstay, namespace: flux-system}
spec:
  interval: 10m
  retryInterval: 1m
  dependsOn: [{name: mainstay-crds}]
  sourceRef: {kind: GitRepository, name: mainstay}
  path: ./gitops/production/flux/operator
  prune: false
  wait: true
  timeout: 10m
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: control-plane, namespace: flux-system}
spec:
  interval: 10m
  retryInterval: 1m
  # Not the operator: a release that fails must not block a change of the endpoint.
  dependsOn: [{name: mainstay-crds}]
  sourceRef: {kind: GitRepository, name: mainstay}
  path: ./gitops/production/control-plane
  prune: false
  wait: true
  timeout: 10m
