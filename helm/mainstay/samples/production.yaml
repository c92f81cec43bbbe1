# mainstay.yaml with what needs a choice: the off-site copy, and the move of a slow leader.
apiVersion: mainstay.dev/v1alpha1
kind: ControlPlaneEndpoint
metadata:
  name: main
spec:
  virtualIPs:
  # A free address of the control-plane nodes' subnet, outside every DHCP range.
  - address: "VIRTUAL_IP"
---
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
