# Watches etcd, takes backups that reach back a week, and guards drains.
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
  disruption:
    guard: true
  # Lets Mainstay remove a dead member and cure a full database. See docs/etcd-repairs.md.
  # actions: {mode: Repair}
