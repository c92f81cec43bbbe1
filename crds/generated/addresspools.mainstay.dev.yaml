apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: addresspools.mainstay.dev
spec:
  group: mainstay.dev
  names:
    kind: AddressPool
    categories:
    - mainstay
    plural: addresspools
    shortNames:
    - addrpool
    singular: addresspool
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.used
      name: Used
      type: integer
    - jsonPath: .status.free
      name: Free
      type: integer
    - jsonPath: .status.readyNodes
      name: Nodes
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: Ready
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: Reason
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
              addresses:
                description: "Free IPv4 or IPv6 addresses of the nodes' subnets. Ranges may have any size; all pools together assign at most 192 addresses. Each entry is an address, a range like 192.0.2.200-192.0.2.231, or a prefix like 2001:db8::200/123. A Service keeps an address that is removed from this list."
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 64
                minItems: 1
                type: array
              autoAssign:
                default: true
                description: Whether this pool assigns addresses to Services that request no specific pool or address.
                type: boolean
              controlPlaneEndpoint:
                description: "Name of a ControlPlaneEndpoint. The pool then offers the free ports of its virtual IPs to Services with externalTrafficPolicy Cluster, and has no addresses of its own."
                maxLength: 40
                minLength: 1
                pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"
                type: string
              failover:
                default:
                  profile: Balanced
                description: Failover settings of the pool's addresses.
                properties:
                  detectPartialFailures:
                    default: true
                    description: "Whether a node releases its addresses while it receives no packets from the other nodes, although they are on the network."
                    type: boolean
                  profile:
                    default: Balanced
                    description: "Interval of the VRRP advertisements: Fast 50 ms, Balanced 100 ms, Relaxed 1 s. Failover takes three to four intervals."
                    enum:
                    - Balanced
                    - Fast
                    - Relaxed
                    type: string
                type: object
              interface:
                description: Network interface that carries the addresses on every node. Defaults to the interface whose subnet contains the address.
                maxLength: 15
                minLength: 1
                pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,14}$"
                type: string
              namespaces:
                description: Namespaces whose Services may get an address. Defaults to all namespaces. A Service that has an address keeps it.
                items:
                  maxLength: 63
                  minLength: 1
                  pattern: "^[a-z0-9]([a-z0-9-]*[a-z0-9])?$"
                  type: string
                maxItems: 64
                type: array
              nodeSelector:
                description: "Selects the nodes that may hold the addresses, including workers. Defaults to all nodes. The pool uses at most 8 of them. With controlPlaneEndpoint, that endpoint's nodes are used."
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
                type: object
              shareAcrossNamespaces:
                description: "Whether Services of different namespaces share an address if they have the same sharing key, as with MetalLB. Off by default, because whoever knows a key can then take the free ports of that address."
                type: boolean
            type: object
            x-kubernetes-validations:
            - message: "set either spec.addresses, for example [192.0.2.200-192.0.2.231], or spec.controlPlaneEndpoint. For both, create two pools."
              rule: has(self.addresses) != has(self.controlPlaneEndpoint)
            - message: a pool cannot change between spec.addresses and spec.controlPlaneEndpoint. Create another pool.
              rule: has(self.addresses) == has(oldSelf.addresses)
            - message: "interface lo reaches no other node. Specify the interface of the nodes' subnet, or omit the field."
              rule: '!has(self.interface) || self.interface != ''lo'''
          status:
            default:
              observedGeneration: -1
            properties:
              addresses:
                description: The addresses in use.
                items:
                  properties:
                    address:
                      description: The address.
                      maxLength: 45
                      minLength: 2
                      type: string
                    backups:
                      description: Standby nodes that can take over the address.
                      items:
                        maxLength: 253
                        type: string
                      maxItems: 64
                      type: array
                    holder:
                      description: Node that holds the address; absent if none or several do.
                      maxLength: 253
                      type: string
                    services:
                      description: "The first 32 Services that use the address, as namespace/name."
                      items:
                        maxLength: 127
                        type: string
                      maxItems: 32
                      type: array
                  required:
                  - address
                  - services
                  type: object
                maxItems: 255
                type: array
                x-kubernetes-list-map-keys:
                - address
                x-kubernetes-list-type: map
              conditions:
                description: Conditions of the pool. See docs/reasons.md.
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
              free:
                description: Number of addresses available to new Services.
                maximum: 255.0
                minimum: 0.0
                type: integer
              nodes:
                description: The nodes that run the pool's agent.
                items:
                  properties:
                    address:
                      description: InternalIP of the node.
                      maxLength: 45
                      type: string
                    name:
                      description: Name of the Node.
                      maxLength: 253
                      minLength: 1
                      type: string
                    problem:
                      description: "Why the node cannot hold addresses, or can hold only IPv4 addresses."
                      maxLength: 512
                      type: string
                    ready:
                      description: Whether the node can currently hold addresses.
                      type: boolean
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
                description: "Number of nodes that can hold addresses, out of the selected nodes."
                maxLength: 16
                type: string
              statusPort:
                description: Status port of the pool's agents.
                maximum: 65535.0
                minimum: 1.0
                type: integer
              used:
                description: Number of addresses assigned to Services.
                maximum: 255.0
                minimum: 0.0
                type: integer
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
