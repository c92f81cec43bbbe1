# etcd.yaml with the default schedule of its backups.
apiVersion: mainstay.dev/v1alpha1
kind: EtcdTopology
metadata:
  name: main
spec:
  topology: Stacked
  backup:
    intervalMinutes: 15
    keep: 8
    keepDays: 7
