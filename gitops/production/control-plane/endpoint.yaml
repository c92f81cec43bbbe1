# One virtual IP in front of all API servers of this cluster.
apiVersion: mainstay.dev/v1alpha1
kind: ControlPlaneEndpoint
metadata:
  name: main
spec:
  virtualIPs:
  # Change it: a free address of the control-plane nodes' subnet, outside every DHCP range.
  - address: "VIRTUAL_IP"
