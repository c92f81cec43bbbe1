# Two virtual IPs, each with a different preferred node: both nodes are active, and either takes over the
# other's address when it dies. Clients are divided between the two addresses, by DNS for example.
apiVersion: mainstay.dev/v1alpha1
kind: ControlPlaneEndpoint
metadata:
  name: main
spec:
  port: 7443
  virtualIPs:
  # Change all four: free addresses of the nodes' subnet, and names of control-plane nodes.
  - address: 172.16.100.100
    preferredNode: cp-1
  - address: 172.16.100.101
    preferredNode: cp-2
  failover:
    # Each address returns to its preferred node once that has been healthy for 30 s. Without it, all of them
    # stay where they were first taken, until that node dies.
    preempt: true
