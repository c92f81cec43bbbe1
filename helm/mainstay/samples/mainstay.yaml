# A virtual IP for the API, and etcd with its backups and the drain guard.
apiVersion: mainstay.dev/v1alpha1
kind: ControlPlaneEndpoint
metadata:
  name: main
spec:
  virtualIPs:
  # A free address of the control-plane nodes' subnet, outside every DHCP range.
  - address: "VIRTUAL_IP"
---
apiVersion: mainstay.dev/v1alpha1
kind: EtcdTopology
metadata:
  name: main
spec: {}
