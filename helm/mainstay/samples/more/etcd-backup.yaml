# etcd.yaml with backups with a week's retention. It needs the chart's value backup.enabled=true.
# Applied over production.yaml, it turns the drain guard off.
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
