# Monitors etcd's quorum and fault tolerance.
# Applied over production.yaml, it turns backups and the drain guard off.
apiVersion: mainstay.dev/v1alpha1
kind: EtcdTopology
metadata:
  name: main
spec:
  topology: Stacked
