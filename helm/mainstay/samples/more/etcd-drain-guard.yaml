# etcd.yaml with the drain guard also where etcd has never had three voters.
apiVersion: mainstay.dev/v1alpha1
kind: EtcdTopology
metadata:
  name: main
spec:
  topology: Stacked
  disruption:
    guard: true
