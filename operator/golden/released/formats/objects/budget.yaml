---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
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
  - apiVersion: "v1"
    kind: "ConfigMap"
    controller: true
    name: "mainstay-maintenance"
    uid: "uid-1"
  uid: "uid-of-budget"
spec:
  minAvailable: 1
  selector:
    matchLabels:
      mainstay.dev/component: "drain-guard"
      mainstay.dev/node: "cp-1"
  unhealthyPodEvictionPolicy: "IfHealthyBudget"
