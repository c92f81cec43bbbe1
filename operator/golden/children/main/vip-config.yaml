---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    mainstay.dev/allocation: "{\"slot\":0}"
  labels:
    app.kubernetes.io/managed-by: "mainstay"
    app.kubernetes.io/name: "mainstay"
    mainstay.dev/component: "vip"
    mainstay.dev/endpoint: "main"
  name: "mainstay-main-vip"
  namespace: "mainstay-system"
data:
  cp-1.conf: |
    # one
  cp-2.conf: |
    # two
