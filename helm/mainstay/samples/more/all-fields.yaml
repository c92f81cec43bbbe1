# Every field of this provider, with its default unless a comment says otherwise.
apiVersion: mainstay.dev/v1alpha1
kind: ControlPlaneEndpoint
metadata:
  name: main
spec:
  virtualIPs:                   # 1 to 8
  - address: 172.30.0.100
    interface: eth0             # no default: the interface whose subnet holds the address
    preferredNode: cp-1         # no default
  port: 6443
  provider: HAProxyKeepalived
  nodeSelector:                 # no default: all nodes with this label, whatever its value
    matchLabels:
      node-role.kubernetes.io/control-plane: ""
  failover:
    profile: Balanced           # Fast 50 ms, Balanced 100 ms, Relaxed 1 s between advertisements
    preempt: false
  healthCheck:
    path: /readyz
    intervalMillis: 5000
    fall: 2
    rise: 2
    timeoutMillis: 3000
  loadBalancer:
    algorithm: LeastConnections # or RoundRobin, PreferLocal
    maxConnections: 8000        # of each of the two HAProxy processes of a node
    closeRedirectPort: true     # false allows direct connections to port 9440
    logConnections: false       # true logs the client and the API server of each connection
    timeouts:
      connectMillis: 500
      idleSeconds: 3600
      closeSeconds: 5
  haproxyKeepalived:
    virtualRouterId: 51
    images:                     # no default: the image that the chart names
      haproxy: mainstay.invalid/mainstay:dev
      keepalived: mainstay.invalid/mainstay:dev
  kubernetesService: APIServers # or VirtualIP: pods use the first virtual IP (docs/endpoint.md#let-pods-use-the-virtual-ip)
  paused: false
