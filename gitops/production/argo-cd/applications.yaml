# Three applications, one after the other: the CRDs, the operator, and the resources. For this order, an
# application of yours has to contain this file. The waves work only if Argo CD knows the health of an
# Application: https://argo-cd.readthedocs.io/en/stable/operator-manual/health/#argocd-app
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: mainstay-crds
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "0"}
spec:
  project: default
  source: {repoURL: https://git.example.com/mainstay.git, targetRevision: main, path: crds/generated}
  destination: {server: https://kubernetes.default.svc}
  syncPolicy:
    automated: {}
    syncOptions: [ServerSideApply=true]
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: mainstay
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "1"}
spec:
  project: default
  source:
    repoURL: https://git.example.com/mainstay.git
    targetRevision: main
    path: helm/mainstay
    helm:
      valueFiles: [values-production.yaml]
      valuesObject:
        crds: {enabled: false}
        # Change it: the image that make push has pushed.
        image: {repository: registry.example.com/mainstay, tag: v1}
  destination: {server: https://kubernetes.default.svc, namespace: mainstay-system}
  syncPolicy:
    automated: {}
    managedNamespaceMetadata:
      labels: {pod-security.kubernetes.io/enforce: privileged}
    syncOptions: [CreateNamespace=true, ServerSideApply=true]
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: control-plane
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "2"}
spec:
  project: default
  source: {repoURL: https://git.example.com/mainstay.git, targetRevision: main, path: gitops/production/control-plane}
  destination: {server: https://kubernetes.default.svc}
  # Argo CD does not delete a resource when its file is deleted.
  syncPolicy:
    automated: {}
    syncOptions: [ServerSideApply=true]
