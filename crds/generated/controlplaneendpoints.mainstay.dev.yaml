apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: controlplaneendpoints.mainstay.dev
spec:
  group: mainstay.dev
  names:
    kind: ControlPlaneEndpoint
    categories:
    - mainstay
    plural: controlplaneendpoints
    shortNames:
    - cpep
    singular: controlplaneendpoint
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.endpoint
      name: Endpoint
      type: string
    - jsonPath: .status.holder
      name: Holder
      type: string
    - jsonPath: .status.readyNodes
      name: Nodes
      type: string
    - jsonPath: .status.backends
      name: Backends
      type: string
    - jsonPath: .status.failover.last.at
      name: Last-Failover
      type: date
    - jsonPath: .status.failover.last.outage
      name: Outage
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: Ready
      type: string
    - jsonPath: .status.probe.time
      name: Observed
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              deletionPolicy:
                default: Orphan
                description: "What deleting this resource does to the virtual IPs. Orphan: they keep working, and a recreated resource adopts them. Delete: the data plane and the addresses are removed."
                enum:
                - Delete
                - Orphan
                type: string
              failover:
                default:
                  profile: Balanced
                  preempt: false
                description: Failover settings of the virtual IPs.
                properties:
                  detectPartialFailures:
                    default: true
                    description: "Whether a node that still runs but cannot serve clients, for example behind a firewall, releases the virtual IPs to the other nodes. Needs three nodes and the provider HAProxyKeepalived: docs/failover.md#partial-failures. With any provider, false also stops avoiding an API server with a bad certificate or a slow etcd member."
                    type: boolean
                  preempt:
                    default: false
                    description: "Whether a node with a higher priority takes a virtual IP back once it has been healthy for 30 s. Every move resets the connections, so the default is false."
                    type: boolean
                  profile:
                    default: Balanced
                    description: "Interval of the VRRP advertisements, from which all other timings are derived: Fast 50 ms, Balanced 100 ms, Relaxed 1 s. Failover takes three to four intervals. Fast requires a network and nodes that never stall for 100 ms."
                    enum:
                    - Balanced
                    - Fast
                    - Relaxed
                    type: string
                type: object
              haproxyKeepalived:
                default:
                  virtualRouterId: 51
                description: Settings for the HAProxyKeepalived provider.
                properties:
                  images:
                    description: Overrides the data plane image that the chart sets.
                    properties:
                      haproxy:
                        description: "Image of the load balancer pods lb-a and lb-b, with tag or digest."
                        maxLength: 512
                        minLength: 3
                        pattern: "^[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?(/[a-z0-9][a-z0-9._-]*)*(:[A-Za-z0-9_][A-Za-z0-9._-]{0,127}|(:[A-Za-z0-9_][A-Za-z0-9._-]{0,127})?@sha256:[0-9a-f]{64})$"
                        type: string
                      keepalived:
                        description: "Image of the vip pods (keepalived, agent, status), with tag or digest."
                        maxLength: 512
                        minLength: 3
                        pattern: "^[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?(/[a-z0-9][a-z0-9._-]*)*(:[A-Za-z0-9_][A-Za-z0-9._-]{0,127}|(:[A-Za-z0-9_][A-Za-z0-9._-]{0,127})?@sha256:[0-9a-f]{64})$"
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .haproxy
                      message: "the image has no tag or digest, or it is a URL. Write it as registry/name:tag."
                      rule: "!has(self.haproxy) || self.haproxy.matches('^[^/]*(/[^/]+)*:[^/]+$')"
                    - fieldPath: .keepalived
                      message: "the image has no tag or digest, or it is a URL. Write it as registry/name:tag."
                      rule: "!has(self.keepalived) || self.keepalived.matches('^[^/]*(/[^/]+)*:[^/]+$')"
                  virtualRouterId:
                    default: 51
                    description: VRRP router ID of the first virtual IP; the others get the next free IDs. IDs are allocated once and shown in the status. A change is not applied while an address is served.
                    maximum: 255.0
                    minimum: 1.0
                    type: integer
                type: object
              healthCheck:
                default:
                  path: /readyz
                  intervalMillis: 5000
                  fall: 2
                  rise: 2
                  timeoutMillis: 3000
                description: HAProxy's health check of the API servers.
                properties:
                  fall:
                    default: 2
                    description: Consecutive failed checks after which an API server is marked down.
                    maximum: 10.0
                    minimum: 1.0
                    type: integer
                  intervalMillis:
                    default: 5000
                    description: Milliseconds from the end of a check to the next. An API server that is down is checked at least once a second.
                    maximum: 60000.0
                    minimum: 250.0
                    type: integer
                  path:
                    default: /readyz
                    description: "Path to check: a health endpoint of the API server, or one of its individual checks. It must return 200 to a user without permissions."
                    maxLength: 128
                    minLength: 1
                    pattern: "^/(readyz|livez|healthz)(/[a-z0-9][a-z0-9-]*)*$"
                    type: string
                  rise:
                    default: 2
                    description: Consecutive successful checks after which an API server is marked up.
                    maximum: 10.0
                    minimum: 1.0
                    type: integer
                  timeoutMillis:
                    default: 3000
                    description: "Timeout of a check, in milliseconds. /readyz waits up to 2 s for etcd, so a shorter timeout marks every API server down during an election."
                    maximum: 30000.0
                    minimum: 500.0
                    type: integer
                type: object
                x-kubernetes-validations:
                - fieldPath: .path
                  message: "write /readyz, /livez, /healthz or a check below them, such as /readyz/etcd: no host, no query, and no slash at the end."
                  rule: "!has(self.path) || self.path.matches('^/(readyz|livez|healthz)(/[^/?]+)*$')"
              kubeVip:
                default:
                  lease:
                    durationSeconds: 15
                    renewDeadlineSeconds: 10
                    retryPeriodSeconds: 2
                description: Settings for the KubeVip provider.
                properties:
                  bgp:
                    description: "Enables BGP mode: every node holds all virtual IPs and announces them to its routers. Leases are not used. Adding or removing it is not applied while an address is served."
                    properties:
                      asn:
                        description: Autonomous system number (ASN) of the nodes.
                        maximum: 4.294967295E9
                        minimum: 1.0
                        type: integer
                      holdTimeSeconds:
                        default: 9
                        description: "BGP hold time: seconds after which a router stops using an unresponsive node. The router may choose a shorter time."
                        maximum: 300.0
                        minimum: 3.0
                        type: integer
                      peers:
                        description: Routers to which every node announces the virtual IPs.
                        items:
                          properties:
                            address:
                              description: IPv4 address of the router. It has to listen on port 179.
                              maxLength: 253
                              minLength: 7
                              pattern: "^[0-9.]+$"
                              type: string
                            asn:
                              description: Autonomous system number (ASN) of the router.
                              maximum: 4.294967295E9
                              minimum: 1.0
                              type: integer
                            multihop:
                              default: false
                              description: Whether other routers are between the nodes and this one.
                              type: boolean
                            passwordSecret:
                              description: "Secret in the operator's namespace whose key password has the password of the session: letters, digits, dots, hyphens and underscores."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"
                              type: string
                          required:
                          - address
                          - asn
                          type: object
                          x-kubernetes-validations:
                          - fieldPath: .address
                            message: the address of a BGP peer is not an IPv4 address. Set that of the router.
                            messageExpression: "'the address of a BGP peer is not an IPv4 address: ' + (self.address.contains('://') ? 'write an IP address and not a URL.' : self.address.matches(':.*:') ? 'IPv6 is not supported.' : self.address.matches('^[0-9.]+ */') ? 'write it with no prefix length.' : self.address.matches('^[0-9.]+:') ? 'write it with no port.' : self.address.matches('[A-Za-z]') ? 'write an IP address and not a name.' : self.address.matches('[^0-9.]') ? 'write one address in each entry, with only digits and dots.' : self.address.matches('(^|[.])0[0-9]') ? 'write it with no leading zeros.' : 'set that of the router.')"
                            rule: isIP(self.address) && ip(self.address).family() == 4
                          - fieldPath: .passwordSecret
                            message: write the name of the Secret alone. It has to be in the namespace of the operator.
                            rule: '!has(self.passwordSecret) || !self.passwordSecret.contains(''/'')'
                        maxItems: 8
                        minItems: 1
                        type: array
                        x-kubernetes-list-map-keys:
                        - address
                        x-kubernetes-list-type: map
                    required:
                    - asn
                    - peers
                    type: object
                  lease:
                    default:
                      durationSeconds: 15
                      renewDeadlineSeconds: 10
                      retryPeriodSeconds: 2
                    description: "Leader election settings. Each network has a Lease, whose holder holds that network's virtual IPs."
                    properties:
                      durationSeconds:
                        default: 15
                        description: Seconds after which another node takes over from a holder that has not renewed the Lease.
                        maximum: 300.0
                        minimum: 3.0
                        type: integer
                      renewDeadlineSeconds:
                        default: 10
                        description: Seconds after which a holder that cannot reach an API server releases its addresses.
                        maximum: 299.0
                        minimum: 2.0
                        type: integer
                      retryPeriodSeconds:
                        default: 2
                        description: Seconds between attempts to acquire or renew the Lease.
                        maximum: 10.0
                        minimum: 1.0
                        type: integer
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .renewDeadlineSeconds
                      message: "spec.kubeVip.lease.renewDeadlineSeconds must be less than durationSeconds, or two nodes could have the address. Set for example 10 and 15."
                      rule: self.durationSeconds > self.renewDeadlineSeconds
                    - fieldPath: .retryPeriodSeconds
                      message: "spec.kubeVip.lease.retryPeriodSeconds must be less than renewDeadlineSeconds divided by 1.2, or a failed renewal could not be retried. Set for example 2 and 10."
                      rule: self.renewDeadlineSeconds * 10 > self.retryPeriodSeconds * 12
                type: object
              kubernetesService:
                description: "Where the Service default/kubernetes routes the traffic of pods. APIServers (the default): to the API servers directly. VirtualIP: to the first virtual IP of the Service's address family, so that pods get the failover, too. That needs the chart value kubernetesService.enabled, and --endpoint-reconciler-type=none on every API server. Only the oldest resource with VirtualIP takes effect."
                enum:
                - APIServers
                - VirtualIP
                type: string
              loadBalancer:
                default:
                  algorithm: LeastConnections
                  maxConnections: 8000
                  timeouts:
                    connectMillis: 500
                    idleSeconds: 3600
                    closeSeconds: 5
                description: How HAProxy balances connections across the API servers.
                properties:
                  algorithm:
                    default: LeastConnections
                    description: "LeastConnections evens out the long watches that make up most of the load; RoundRobin counts new connections only. PreferLocal uses the holder's own API server while that is healthy, and otherwise works like LeastConnections."
                    enum:
                    - LeastConnections
                    - PreferLocal
                    - RoundRobin
                    type: string
                  closeRedirectPort:
                    description: "Whether the nodes refuse new connections from other machines and from pods to the port to which they redirect spec.port: 9440 for the first endpoint. Otherwise that port also leads to the API, past firewall rules for spec.port. No effect unless spec.port is the API servers' port. Defaults to true."
                    type: boolean
                  logConnections:
                    description: Whether HAProxy logs each new connection with the client's address and the API server that gets it. The audit log has only the address of HAProxy's node. Defaults to false.
                    type: boolean
                  maxConnections:
                    default: 8000
                    description: "Maximum number of client connections for each HAProxy process; two run on each node. If the container's open file limit is too low, the process lowers the maximum and logs that."
                    maximum: 100000.0
                    minimum: 100.0
                    type: integer
                  timeouts:
                    default:
                      connectMillis: 500
                      idleSeconds: 3600
                      closeSeconds: 5
                    description: Timeouts of a connection.
                    properties:
                      closeSeconds:
                        default: 5
                        description: Seconds that HAProxy waits for the client of a half-closed connection; without a limit such connections use up maxConnections.
                        maximum: 300.0
                        minimum: 1.0
                        type: integer
                      connectMillis:
                        default: 500
                        description: Milliseconds that an API server may take to accept a connection before another is tried. Also limits the TLS handshake of a health check.
                        maximum: 10000.0
                        minimum: 250.0
                        type: integer
                      idleSeconds:
                        default: 3600
                        description: Seconds without traffic in either direction after which a connection is closed. Kubernetes clients send a keepalive every 30 s.
                        maximum: 604800.0
                        minimum: 60.0
                        type: integer
                    type: object
                type: object
              nodeSelector:
                description: "Nodes that may hold the virtual IPs and run an API server. Defaults to all nodes with the label node-role.kubernetes.io/control-plane, whatever its value. While an address is served, a change that removes a node or adds a worker is not applied."
                properties:
                  matchExpressions:
                    description: Requirements that a node's labels must all meet. Only an AddressPool supports them.
                    items:
                      properties:
                        key:
                          description: Key of the label.
                          maxLength: 317
                          minLength: 1
                          pattern: "^([a-z0-9]([a-z0-9.-]*[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?$"
                          type: string
                        operator:
                          description: How the label is compared. NotIn also matches a node without the label.
                          enum:
                          - DoesNotExist
                          - Exists
                          - In
                          - NotIn
                          type: string
                        values:
                          description: The values for In and NotIn.
                          items:
                            maxLength: 63
                            pattern: "^([A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?)?$"
                            type: string
                          maxItems: 64
                          type: array
                      required:
                      - key
                      - operator
                      type: object
                      x-kubernetes-validations:
                      - message: "in matchExpressions, In and NotIn need values, and Exists and DoesNotExist take none. Change the operator or the values."
                        rule: "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)"
                    maxItems: 8
                    type: array
                  matchLabels:
                    additionalProperties:
                      maxLength: 63
                      pattern: "^([A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?)?$"
                      type: string
                    description: "Labels that a node must have, with exactly these values."
                    maxProperties: 8
                    minProperties: 1
                    type: object
                required:
                - matchLabels
                type: object
                x-kubernetes-validations:
                - message: "only an AddressPool supports nodeSelector.matchExpressions. Give the nodes a common label, and name it in matchLabels."
                  rule: '!has(self.matchExpressions) || size(self.matchExpressions) == 0'
              paused:
                default: false
                description: "Pauses reconciliation: the operator updates only the status. The data plane keeps running, and the virtual IPs still fail over. A deletion waits until the pause ends."
                type: boolean
              port:
                default: 6443
                description: "Port that clients use with each virtual IP. Either that of the API servers, or one that is free on every node of nodeSelector. A change is not applied while an address is served."
                maximum: 65535.0
                minimum: 1.0
                type: integer
              provider:
                default: HAProxyKeepalived
                description: "Provider that moves the virtual IPs between the nodes. HAProxyKeepalived: keepalived, within a fraction of a second and without the API. KubeVip: kube-vip by a Lease, which takes many seconds and needs etcd's quorum, or by BGP. HAProxy is the load balancer in every case. Can be changed while the addresses are in use, but not from or to BGP."
                enum:
                - HAProxyKeepalived
                - KubeVip
                type: string
              virtualIPs:
                description: Virtual IPs (VIPs) that fail over between the control-plane nodes.
                items:
                  properties:
                    address:
                      description: "IPv4 or IPv6 address without prefix length, free in the subnet. An IPv6 address is in lower case and shortened (RFC 5952). For dual stack, list one of each family."
                      maxLength: 253
                      minLength: 2
                      type: string
                    interface:
                      description: Network interface that carries the address on every node. Defaults to the interface whose subnet contains the address. A change is not applied while an address is served.
                      maxLength: 64
                      minLength: 1
                      pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,14}$"
                      type: string
                    preferredNode:
                      description: Node that gets the highest priority for this address. With failover.preempt it takes the address whenever it is healthy; otherwise only at the next move.
                      maxLength: 253
                      minLength: 1
                      pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"
                      type: string
                  required:
                  - address
                  type: object
                  x-kubernetes-validations:
                  - message: the virtual IP is not a usable unicast address. Write one such as 192.0.2.100 or 2001:db8::100.
                    messageExpression: "'virtual IP ' + self.address + ' is not a usable unicast address: ' + (self.address.matches(':.*:') && !self.address.contains('://') ? (self.address.contains('[') ? 'write it with no brackets and no port.' : self.address.matches('(?i)^fe[89ab].:') ? 'it is link-local. Choose a global or unique local address of the subnet of the nodes, with no zone.' : self.address.contains('%') ? 'write it with no zone. The field interface names the interface.' : self.address.contains('/') ? 'write it with no prefix length.' : self.address.matches('[, ]') ? 'write one address in each entry, with no blanks.' : self.address.matches('(?i)^[0:]+:ffff:') ? 'it is IPv4-mapped. Write the IPv4 address itself.' : self.address.matches('(?i)^ff..:') ? 'it is multicast. Choose a free address of the subnet of the nodes.' : (self.address.matches('^[0:]+$') ? 'it is unspecified.' : self.address.matches('^[0:]+1$') ? 'it is loopback.' : 'it is malformed.') + ' Write one such as 2001:db8::100.') : self.address.contains('://') ? 'write an IP address and not a URL.' : self.address.matches(':.*:') ? 'IPv6 is not supported.' : self.address.matches('^[0-9.]+ */') ? 'write it with no prefix length.' : self.address.matches('^[0-9.]+:') ? 'write it with no port.' : self.address.matches('[A-Za-z]') ? 'write an IP address and not a name.' : self.address.matches('[^0-9.]') ? 'write one address in each entry, with only digits and dots.' : self.address.matches('(^|[.])0[0-9]') ? 'write it with no leading zeros.' : 'it is malformed, loopback, multicast or link-local. Choose a free address of the subnet of the nodes.')"
                    rule: isIP(self.address) && ip(self.address).isGlobalUnicast()
                  - message: "an IPv6 address must be in lower case and shortened, as RFC 5952 says."
                    messageExpression: "'virtual IP %s must be in lower case and shortened (RFC 5952). Write %s, and list it only once.'.format([self.address, string(ip(self.address))])"
                    rule: '!isIP(self.address) || !ip(self.address).isGlobalUnicast() || ip.isCanonical(self.address)'
                  - message: "interface lo reaches no other node. Specify the interface of the nodes' subnet, or omit the field."
                    rule: '!has(self.interface) || self.interface != ''lo'''
                  - fieldPath: .interface
                    message: "write the name of one interface, with at most 15 characters and without a suffix that starts with @ or :. Or omit the field."
                    rule: "!has(self.interface) || self.interface.matches('^[^@:, ]{1,15}$')"
                  - fieldPath: .preferredNode
                    message: "write the name of the Node as kubectl get nodes shows it, in lower case."
                    rule: "!has(self.preferredNode) || !self.preferredNode.matches('[A-Z/]')"
                maxItems: 8
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - address
                x-kubernetes-list-type: map
            required:
            - virtualIPs
            type: object
            x-kubernetes-validations:
            - fieldPath: .port
              message: "spec.port is in the range 30000-60999, used by node ports and outgoing connections. Set a port outside it, for example 8443."
              rule: self.port < 30000 || self.port > 60999
            - fieldPath: .port
              message: "spec.port is below 1024, and HAProxy runs without the permission to bind such a port. Set a higher one, for example 8443."
              rule: self.port >= 1024
            - fieldPath: .port
              message: "spec.port is in the range 9430-9519, which Mainstay itself uses (docs/ports.md). Set a port outside it, for example 8443."
              rule: self.port < 9430 || self.port > 9519
          status:
            default:
              observedGeneration: -1
            properties:
              backends:
                description: "Number of healthy API servers, out of those configured."
                maxLength: 16
                type: string
              conditions:
                description: Conditions of the endpoint. See docs/reasons.md.
                items:
                  properties:
                    lastTransitionTime:
                      description: When status last changed.
                      maxLength: 40
                      minLength: 1
                      type: string
                    message:
                      description: "Human-readable explanation, and what to do."
                      maxLength: 2048
                      type: string
                    observedGeneration:
                      description: Generation of the resource that the condition was computed for.
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: integer
                    reason:
                      description: Machine-readable reason for the status.
                      maxLength: 64
                      minLength: 1
                      type: string
                    status:
                      description: "Status of the condition: True, False, or Unknown if it could not be determined."
                      pattern: ^(True|False|Unknown)$
                      type: string
                    type:
                      description: "Type of the condition, for example Ready."
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              endpoint:
                description: "URL that clients use: first virtual IP and port."
                maxLength: 64
                type: string
              failover:
                description: History of failovers and switchovers.
                properties:
                  history:
                    description: "The last moves, newest first."
                    items:
                      properties:
                        address:
                          description: The virtual IP that moved.
                          maxLength: 45
                          minLength: 2
                          type: string
                        at:
                          description: "Start of the first failed probe, or of the first probe that the new holder answered."
                          maxLength: 40
                          type: string
                        cause:
                          description: Cause of the move. See docs/reasons.md#causes-of-a-move.
                          maxLength: 64
                          type: string
                        from:
                          description: The old holder.
                          maxLength: 253
                          type: string
                        kind:
                          description: "A failover is unplanned, a switchover is planned."
                          enum:
                          - Failover
                          - Switchover
                          type: string
                        observers:
                          description: Nodes whose replicas saw the move.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 16
                          type: array
                        outage:
                          description: "outageMillis with its unit, for kubectl get; with >= after a partial failure."
                          maxLength: 16
                          type: string
                        outageMillis:
                          description: "Milliseconds in which new connections to the virtual IP failed, as seen by a replica on neither node."
                          maximum: 8.64E7
                          minimum: 0.0
                          type: integer
                        to:
                          description: The new holder.
                          maxLength: 253
                          type: string
                        wokenClients:
                          description: Number of stale connections to the former holder that the new holder tried to reset. Absent if the new holder did not report it.
                          maximum: 1000000.0
                          minimum: 0.0
                          type: integer
                      required:
                      - address
                      - at
                      - cause
                      - kind
                      - to
                      type: object
                    maxItems: 20
                    type: array
                  last:
                    description: The newest move.
                    properties:
                      address:
                        description: The virtual IP that moved.
                        maxLength: 45
                        minLength: 2
                        type: string
                      at:
                        description: "Start of the first failed probe, or of the first probe that the new holder answered."
                        maxLength: 40
                        type: string
                      cause:
                        description: Cause of the move. See docs/reasons.md#causes-of-a-move.
                        maxLength: 64
                        type: string
                      from:
                        description: The old holder.
                        maxLength: 253
                        type: string
                      kind:
                        description: "A failover is unplanned, a switchover is planned."
                        enum:
                        - Failover
                        - Switchover
                        type: string
                      observers:
                        description: Nodes whose replicas saw the move.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 16
                        type: array
                      outage:
                        description: "outageMillis with its unit, for kubectl get; with >= after a partial failure."
                        maxLength: 16
                        type: string
                      outageMillis:
                        description: "Milliseconds in which new connections to the virtual IP failed, as seen by a replica on neither node."
                        maximum: 8.64E7
                        minimum: 0.0
                        type: integer
                      to:
                        description: The new holder.
                        maxLength: 253
                        type: string
                      wokenClients:
                        description: Number of stale connections to the former holder that the new holder tried to reset. Absent if the new holder did not report it.
                        maximum: 1000000.0
                        minimum: 0.0
                        type: integer
                    required:
                    - address
                    - at
                    - cause
                    - kind
                    - to
                    type: object
                  since:
                    description: When the first rollout completed. Moves before that are not counted.
                    maxLength: 40
                    type: string
                  total:
                    description: Number of moves.
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: integer
                type: object
              holder:
                description: "Node that holds the first virtual IP; with BGP, how many nodes announce it."
                maxLength: 253
                type: string
              nodes:
                description: The selected nodes.
                items:
                  properties:
                    address:
                      description: InternalIP of the node.
                      maxLength: 45
                      type: string
                    certNotAfter:
                      description: Expiry time of the certificate that the node's API server last presented.
                      maxLength: 40
                      type: string
                    configHash:
                      description: Hash of the keepalived configuration in use.
                      maxLength: 64
                      type: string
                    lastSeen:
                      description: When the node last reported its status. Set only while it is not reporting.
                      maxLength: 40
                      type: string
                    loadBalancer:
                      description: "Number of healthy HAProxy processes on the node, out of two."
                      maxLength: 16
                      type: string
                    name:
                      description: Name of the node.
                      maxLength: 253
                      minLength: 1
                      type: string
                    partialFailure:
                      description: Evidence of a partial failure. Set only while the node is running but cannot serve clients.
                      maxLength: 256
                      type: string
                    readyBackends:
                      description: Number of API servers that the node's HAProxy can reach.
                      maximum: 64.0
                      minimum: 0.0
                      type: integer
                    role:
                      description: "Holder if the node holds any virtual IP, otherwise its state for the first one. Backup means standby."
                      enum:
                      - Backup
                      - Fault
                      - Holder
                      - Stopped
                      - Unknown
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              observedGeneration:
                description: Generation of the resource that this status describes; -1 before the first reconciliation.
                maximum: 9.007199254740991E15
                minimum: -1.0
                type: integer
              ports:
                description: "Ports that the data plane uses on every node, besides the one for clients."
                properties:
                  answer:
                    description: "Port of the HTTP endpoint /whoami on the virtual IP, which returns the holder."
                    maximum: 65535.0
                    minimum: 1.0
                    type: integer
                  status:
                    description: "Port of each node's HTTP endpoints /status, /healthz and /metrics."
                    maximum: 65535.0
                    minimum: 1.0
                    type: integer
                type: object
              probe:
                description: The observation that this status is based on.
                properties:
                  time:
                    description: "Time of the observation, updated every minute. Do not trust a status that is older than three minutes."
                    maxLength: 40
                    type: string
                required:
                - time
                type: object
              readyNodes:
                description: "Number of nodes that can take over, out of the selected nodes."
                maxLength: 16
                type: string
              switchover:
                description: Status of switchovers (planned moves).
                properties:
                  request:
                    description: "Result of the annotation mainstay.dev/switchover. A request runs once; to request the same node again, remove the annotation and add it again."
                    properties:
                      message:
                        description: Human-readable description of the result.
                        maxLength: 1024
                        type: string
                      node:
                        description: Value of the annotation.
                        maxLength: 253
                        type: string
                      result:
                        description: Result of the request.
                        enum:
                        - Completed
                        - Failed
                        - Refused
                        - Running
                        type: string
                    required:
                    - node
                    - result
                    type: object
                  run:
                    description: The current or most recent switchover.
                    properties:
                      addresses:
                        description: Virtual IPs that move.
                        items:
                          maxLength: 45
                          type: string
                        maxItems: 8
                        type: array
                      cause:
                        description: "Requested, Cordoned, RollOut or Leaving."
                        maxLength: 64
                        type: string
                      endedAt:
                        description: When the switchover ended. Absent while it runs.
                        maxLength: 40
                        type: string
                      from:
                        description: Nodes that held the addresses before.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 8
                        type: array
                      message:
                        description: Human-readable description of the result.
                        maxLength: 1024
                        type: string
                      result:
                        description: Result of the switchover. Absent while it runs.
                        enum:
                        - Completed
                        - Failed
                        - Refused
                        - Running
                        type: string
                      startedAt:
                        description: When the switchover started.
                        maxLength: 40
                        type: string
                      to:
                        description: Node that takes the addresses.
                        maxLength: 253
                        type: string
                    required:
                    - addresses
                    - cause
                    - from
                    - startedAt
                    - to
                    type: object
                type: object
              virtualIPs:
                description: Holder and candidate nodes of each virtual IP.
                items:
                  properties:
                    address:
                      description: The virtual IP.
                      maxLength: 45
                      minLength: 2
                      type: string
                    announcedBy:
                      description: "Only with BGP: nodes that announce the address to their routers."
                      items:
                        maxLength: 253
                        type: string
                      maxItems: 64
                      type: array
                    candidates:
                      description: Nodes that may hold the address.
                      items:
                        properties:
                          node:
                            description: Name of the node.
                            maxLength: 253
                            minLength: 1
                            type: string
                          priority:
                            description: VRRP priority of the node; the highest takes over first.
                            maximum: 254.0
                            minimum: 1.0
                            type: integer
                        required:
                        - node
                        type: object
                      maxItems: 64
                      type: array
                      x-kubernetes-list-map-keys:
                      - node
                      x-kubernetes-list-type: map
                    holder:
                      description: Node that holds the address.
                      maxLength: 253
                      type: string
                    interface:
                      description: Network interface that carries the address.
                      maxLength: 15
                      type: string
                    observedBy:
                      description: "Sources that confirm this holder: agent (keepalived's own state), kernel (address present), network (response through the address)."
                      items:
                        maxLength: 16
                        type: string
                      maxItems: 3
                      type: array
                    routerId:
                      description: VRRP router ID of the address.
                      maximum: 255.0
                      minimum: 1.0
                      type: integer
                    since:
                      description: When this holder was first seen.
                      maxLength: 40
                      type: string
                  required:
                  - address
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-map-keys:
                - address
                x-kubernetes-list-type: map
              warnings:
                description: Risks that change the status of no condition by themselves. See docs/reasons.md.
                items:
                  properties:
                    message:
                      description: "Human-readable explanation, and what to do."
                      maxLength: 2048
                      type: string
                    reason:
                      description: Machine-readable reason. See docs/reasons.md.
                      maxLength: 64
                      minLength: 1
                      type: string
                    subject:
                      description: "The nodes, addresses, member or field that it is about."
                      maxLength: 512
                      type: string
                  required:
                  - message
                  - reason
                  - subject
                  type: object
                maxItems: 16
                type: array
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: "metadata.name is longer than 40 characters, and the names of the managed objects are derived from it. Choose a shorter one."
          rule: self.metadata.name.size() <= 40
    served: true
    storage: true
    subresources:
      status: {}
