---
apiVersion: "v1"
kind: "Pod"
metadata:
  annotations:
    mainstay.dev/node: "cp-1"
  labels:
    app.kubernetes.io/name: "mainstay-drain-guard"
    mainstay.dev/component: "drain-guard"
    mainstay.dev/node: "cp-1"
  name: "mainstay-drain-guard-cp-1"
  namespace: "mainstay-system"
  ownerReferences:
  - apiVersion: "policy/v1"
    kind: "PodDisruptionBudget"
    controller: true
    name: "mainstay-drain-guard-cp-1"
    uid: "uid-of-budget"
spec:
  automountServiceAccountToken: false
  containers:
  - command:
    - "/bin/sh"
    - "-c"
    - "trap 'exit 0' TERM; sleep infinity & wait"
    image: "example.com/mainstay:1"
    imagePullPolicy: "IfNotPresent"
    name: "sleep"
    resources:
      limits:
        memory: "32Mi"
      requests:
        cpu: "1m"
        memory: "2Mi"
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - "ALL"
      readOnlyRootFilesystem: true
      runAsGroup: 10098
      runAsNonRoot: true
      runAsUser: 10098
      seccompProfile:
        type: "RuntimeDefault"
    terminationMessagePolicy: "FallbackToLogsOnError"
  dnsPolicy: "Default"
  enableServiceLinks: false
  hostNetwork: true
  imagePullSecrets:
  - name: "registry"
  nodeName: "cp-1"
  priorityClassName: "system-node-critical"
  terminationGracePeriodSeconds: 0
  tolerations:
  - operator: "Exists"
