# etcd.yaml with the drain guard: the drain of a control-plane node completes only when the node can be
# taken down. It needs the chart's value maintenance.enabled=true.
# Applied over production.yaml, it turns backups off.
apiVersion: mainstay.dev/v1alpha1
kind: EtcdTopology
metadata:
  name: main
spec:
  topology: Stacked
  disruption:
    guard: true
