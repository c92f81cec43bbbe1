# Pods reach the API through the virtual IP. This needs the chart value kubernetesService.enabled, and
# --endpoint-reconciler-type=none on every API server: docs/endpoint.md#let-pods-use-the-virtual-ip has the commands.
apiVersion: mainstay.dev/v1alpha1
kind: ControlPlaneEndpoint
metadata:
  name: main
spec:
  virtualIPs:
  - address: 172.30.0.100
  kubernetesService: VirtualIP
