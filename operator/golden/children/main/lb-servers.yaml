---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mainstay"
    app.kubernetes.io/name: "mainstay"
    mainstay.dev/component: "lb"
    mainstay.dev/endpoint: "main"
  name: "mainstay-main-lb-servers"
  namespace: "mainstay-system"
data:
  servers: |
    mainstay-servers 1
    id 9b219853e2
    server cp-1 192.0.2.1 6443
    server cp-2 192.0.2.1 6443
    end
