# Monitors etcd's quorum and fault tolerance.
apiVersion: mainstay.dev/v1alpha1
kind: EtcdTopology
metadata:
  name: main
spec:
  topology: Stacked
