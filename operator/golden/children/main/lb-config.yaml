---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    mainstay.dev/config-hash: "4b91a12534"
  labels:
    app.kubernetes.io/managed-by: "mainstay"
    app.kubernetes.io/name: "mainstay"
    mainstay.dev/component: "lb"
    mainstay.dev/endpoint: "main"
  name: "mainstay-main-lb-4b91a12534"
  namespace: "mainstay-system"
data:
  haproxy.cfg: |
    # lb
immutable: true
