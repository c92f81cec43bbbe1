# A virtual IP, backups with a week's retention, and the drain guard. The chart needs values-production.yaml.
apiVersion: mainstay.dev/v1alpha1
kind: ControlPlaneEndpoint
metadata:
  name: main
spec:
  loadBalancer:
    # Port 9440 would be a second way to the API. See docs/ports.md.
    closeRedirectPort: true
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
    intervalMinutes: 15
    keep: 8
    keepDays: 7
  disruption:
    guard: true
  actions:
    # Moves etcd's leadership off a member with a slow disk. See docs/slow-members.md.
    moveSlowLeader: true
    # Lets Mainstay remove a dead member and run NOSPACE recovery. See docs/etcd-repairs.md.
    # mode: Repair
