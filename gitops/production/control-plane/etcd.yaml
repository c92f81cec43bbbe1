# Watches etcd, backs it up and guards drains, with what needs a choice.
apiVersion: mainstay.dev/v1alpha1
kind: EtcdTopology
metadata:
  name: main
spec:
  topology: Stacked
  backup:
    keepDays: 7
    # Create the Secret first, and list it in the chart's backup.secrets. See docs/backup.md.
    # offsite: {secretRef: {name: etcd-backup}}
  actions:
    # Moves etcd's leadership off a member with a slow disk. See docs/etcd.md#a-slow-member.
    moveSlowLeader: true
    # Lets Mainstay remove a dead member and run NOSPACE recovery. See docs/etcd.md#automatic-repairs.
    # mode: Repair
