# The manifests from the controllers' modules, adapted to the lab. Flux's feature gates keep their defaults.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: flux-system
resources:
- source-controller/crd
- source-controller/rbac
- source-controller/manager
- kustomize-controller/crd
- kustomize-controller/rbac
- kustomize-controller/manager
- helm-controller/crd
- helm-controller/rbac
- helm-controller/manager
patches:
# Flux uses only the first node and its API server, so that the test does not wait for Flux's own failover.
- target: {kind: Deployment}
  patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: any}
    spec:
      template:
        spec:
          nodeName: cp-1
          containers:
          - name: manager
            image: mainstay/lab-flux:dev
            imagePullPolicy: Never
            # By default, each commit waits 30 s for the part that it depends on.
            command: [$(PROGRAM), --requeue-dependency=2s]
            env:
            - {name: PROGRAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: KUBERNETES_SERVICE_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            - {name: KUBERNETES_SERVICE_PORT, value: "6443"}
            livenessProbe: {initialDelaySeconds: 60, timeoutSeconds: 10}
# The cluster has no DNS.
- target: {kind: Deployment, name: source-controller}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: "--storage-adv-addr=$(POD_IP):9090"}
