apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdtopologies.mainstay.dev
spec:
  group: mainstay.dev
  names:
    kind: EtcdTopology
    categories:
    - mainstay
    plural: etcdtopologies
    shortNames:
    - etcdtopo
    singular: etcdtopology
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.state
      name: State
      type: string
    - jsonPath: .status.quorumText
      name: Quorum
      type: string
    - jsonPath: .status.quorum.faultToleranceNow
      name: Tolerance
      type: integer
    - jsonPath: .status.leader.node
      name: Leader
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"DisruptionAllowed\")].status"
      name: Safe
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.probe.time
      name: Observed
      type: date
    - jsonPath: .status.backup.last.time
      name: Backup
      type: date
    - jsonPath: .status.quorum.learners
      name: Learners
      priority: 1
      type: integer
    - jsonPath: .status.etcdVersion
      name: Version
      priority: 1
      type: string
    - jsonPath: .spec.topology
      name: Topology
      priority: 1
      type: string
    - jsonPath: .status.quorum.lastProvenTime
      name: Last-Proven
      priority: 1
      type: date
    - jsonPath: .status.disruption.validUntil
      name: Valid-Until
      priority: 1
      type: string
    - jsonPath: .status.backup.last.restoreMillis
      name: Restore-Ms
      priority: 1
      type: integer
    - jsonPath: .status.summary
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              actions:
                default:
                  mode: Observe
                description: "Whether the operator recommends repairs of etcd, or carries them out."
                properties:
                  mode:
                    default: Observe
                    description: "Recommend fills status.plannedActions with what should be done and the exact command. Repair also removes a dead member whose Node was deleted, cures a full database, and moves the leadership off a cordoned node: docs/etcd-repairs.md. For that, the chart's value maintenance.enabled must be true."
                    enum:
                    - Observe
                    - Recommend
                    - Repair
                    type: string
                type: object
              backup:
                description: "Takes backups, and proves each by restoring it: docs/backup.md. The chart's value backup.enabled must be true."
                properties:
                  intervalMinutes:
                    default: 15
                    description: "Minutes from one backup to the next: the most that is lost."
                    maximum: 1440.0
                    minimum: 5.0
                    type: integer
                  keep:
                    default: 8
                    description: Backups that stay on each control-plane node.
                    maximum: 100.0
                    minimum: 2.0
                    type: integer
                  keepDays:
                    description: "Days for which each node also keeps older backups, in growing steps, while its disk has room. Without it, only the newest backups stay."
                    maximum: 31.0
                    minimum: 1.0
                    type: integer
                  offsite:
                    description: "An encrypted copy outside the cluster. Without it, there is none."
                    properties:
                      secretRef:
                        description: Secret in the operator's namespace with the store and the public keys. The chart's value backup.secrets must name it.
                        properties:
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        required:
                        - name
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .name
                          message: write the name of the Secret alone. It has to be in the namespace of the operator.
                          rule: '!self.name.contains(''/'')'
                    required:
                    - secretRef
                    type: object
                type: object
              disruption:
                description: What the operator does about planned work on the nodes.
                properties:
                  guard:
                    description: "Holds the drain of a control-plane node until its loss is safe, and until the virtual IPs, etcd's leadership and the load balancers' connections have left it. The operator then moves etcd's leadership itself. The chart's value maintenance.enabled must be true."
                    type: boolean
                type: object
              expectations:
                default:
                  minFaultTolerance: 1
                  requireZoneTolerance: false
                  allowEven: false
                description: What counts as good enough.
                properties:
                  allowEven:
                    description: "Whether an even number of voters is intended. It survives no more failures than one voter less, so it is Degraded otherwise."
                    type: boolean
                  members:
                    description: Voting members that there should be; any other number is Degraded. Odd.
                    maximum: 9.0
                    minimum: 1.0
                    type: integer
                  minFaultTolerance:
                    default: 1
                    description: Further member failures that etcd must survive; below it the state is AtRisk and FaultTolerant is False. 0 suits a single-node cluster.
                    maximum: 3.0
                    minimum: 0.0
                    type: integer
                  requireZoneTolerance:
                    description: "Whether the loss of any one zone (node label topology.kubernetes.io/zone, or zone of the endpoint) must be survived as well; if it is not, the state is AtRisk. Members without one count as one zone."
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: "expectations.members is an even number, which survives no more failures than one less. Set an odd one: 1, 3, 5, 7 or 9."
                  rule: '!has(self.members) || self.members % 2 == 1'
              external:
                description: How the members of an external etcd are found and asked.
                properties:
                  endpoints:
                    description: "Client addresses of the members, one each. All of them should be named: etcd's own list is lost with its quorum."
                    items:
                      properties:
                        url:
                          description: https://host:port; port 2379 if none is given.
                          maxLength: 300
                          minLength: 9
                          type: string
                        zone:
                          description: "Failure domain of the machine, for status.failureDomains and expectations.requireZoneTolerance."
                          maxLength: 63
                          pattern: "^([A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?)?$"
                          type: string
                      required:
                      - url
                      type: object
                      x-kubernetes-validations:
                      - message: an endpoint is not https://host:port. Give each member such an entry.
                        messageExpression: "'endpoint ' + self.url + ' is not https://host:port. ' + (self.url.contains(',') ? 'Give each member an entry of its own.' : 'Write the scheme https, a host name or address, and the client port, without a path or a slash at the end: etcd is asked with a client certificate, and never over plain HTTP.')"
                        rule: "self.url.matches(r'^https://(([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?[.])*[A-Za-z]([A-Za-z0-9-]*[A-Za-z0-9])?|(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])([.](25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])){3}|\\[[0-9A-Fa-f:.]+\\])(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?$')"
                    maxItems: 9
                    minItems: 1
                    type: array
                  secretRef:
                    description: "Secret in the operator's namespace with the keys ca.crt, tls.crt and tls.key. The chart's value etcd.secrets must name it."
                    properties:
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: string
                    required:
                    - name
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .name
                      message: write the name of the Secret alone. It has to be in the namespace of the operator.
                      rule: '!self.name.contains(''/'')'
                required:
                - endpoints
                - secretRef
                type: object
                x-kubernetes-validations:
                - message: spec.external.endpoints must not repeat a url. Remove the second one.
                  rule: "self.endpoints.all(e, self.endpoints.exists_one(f, f.url == e.url))"
              paused:
                description: "While true no repair runs and no Events are recorded for this resource, for planned work on etcd. Observation, backups, status and metrics go on."
                type: boolean
              probe:
                default:
                  intervalSeconds: 2
                description: How often the members are asked.
                properties:
                  electionTimeoutSeconds:
                    description: "etcd's election timeout. A worse state is published after five times as long at the earliest. Without it, 1 for kubeadm and an external etcd, and 5 for any other stacked etcd."
                    maximum: 50.0
                    minimum: 1.0
                    type: integer
                  intervalSeconds:
                    default: 2
                    description: "Seconds from one round of probes to the next. A lost member is on the resource within 10 s at the default of 2, later with a longer interval."
                    maximum: 30.0
                    minimum: 1.0
                    type: integer
                type: object
              stacked:
                default:
                  clientPort: 2379
                description: How the members of a stacked etcd are found.
                properties:
                  clientPort:
                    default: 2379
                    description: Client port of etcd on each node.
                    maximum: 65535.0
                    minimum: 1.0
                    type: integer
                  nodeSelector:
                    description: "Nodes that run a member. Without it, all nodes with the label node-role.kubernetes.io/control-plane, whatever its value. With k3s and RKE2, those with the label node-role.kubernetes.io/etcd."
                    properties:
                      matchExpressions:
                        description: Requirements that a node's labels must all meet. Only an AddressPool takes them.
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
                    - message: "only an AddressPool takes nodeSelector.matchExpressions. Give the nodes a common label, and name it in matchLabels."
                      rule: '!has(self.matchExpressions) || size(self.matchExpressions) == 0'
                type: object
              topology:
                description: "Where the members run. Stacked: one member on each control-plane node, as kubeadm sets it up. External: on machines that are named in external.endpoints."
                enum:
                - External
                - Stacked
                type: string
            required:
            - topology
            type: object
            x-kubernetes-validations:
            - message: "spec.external belongs to topology External, and only to it. Set spec.external with endpoints and secretRef for External, or remove it for Stacked."
              rule: "self.topology == 'External' ? has(self.external) : !has(self.external)"
          status:
            default:
              observedGeneration: -1
            properties:
              backup:
                description: The backups; only with spec.backup.
                properties:
                  comparison:
                    description: The last comparison of backups from two members.
                    properties:
                      agreedTime:
                        description: When two members last had the same data.
                        maxLength: 40
                        type: string
                      differing:
                        description: Two members whose data differ; absent if none do.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 2
                        type: array
                      hash:
                        description: Hash of the last backup.
                        properties:
                          compactRevision:
                            description: Revision of the last compaction.
                            maximum: 9.007199254740991E15
                            minimum: 0.0
                            type: integer
                          etcdVersion:
                            description: Version of etcd that made the hash.
                            maxLength: 32
                            type: string
                          member:
                            description: Member that has sent the snapshot.
                            maxLength: 253
                            type: string
                          revision:
                            description: Newest revision in it.
                            maximum: 9.007199254740991E15
                            minimum: 0.0
                            type: integer
                          value:
                            description: The hash.
                            maximum: 9.007199254740991E15
                            minimum: 0.0
                            type: integer
                        required:
                        - compactRevision
                        - etcdVersion
                        - member
                        - revision
                        - value
                        type: object
                      time:
                        description: When a backup was last taken only to compare it.
                        maxLength: 40
                        type: string
                    type: object
                  failure:
                    description: Why the last backup failed; absent after a success.
                    properties:
                      count:
                        description: Failures in a row.
                        maximum: 1000000.0
                        minimum: 0.0
                        type: integer
                      message:
                        description: "The cause, and what to do."
                        maxLength: 1024
                        type: string
                      reason:
                        description: Reason of the condition.
                        maxLength: 64
                        type: string
                      time:
                        description: When its pod was created.
                        maxLength: 40
                        type: string
                    required:
                    - count
                    - message
                    - reason
                    - time
                    type: object
                  folder:
                    description: "Folder on each control-plane node, with the backups and the script restore."
                    maxLength: 600
                    type: string
                  intervalMinutes:
                    description: Minutes between two backups.
                    maximum: 1000000.0
                    minimum: 0.0
                    type: integer
                  last:
                    description: The newest proven backup.
                    properties:
                      bytes:
                        description: Size of the snapshot.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      keys:
                        description: Keys in it.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      keysCompared:
                        description: Keys whose values were compared.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      member:
                        description: Member that has sent the snapshot.
                        maxLength: 253
                        type: string
                      name:
                        description: "Name of its files, without the ending."
                        maxLength: 300
                        type: string
                      node:
                        description: Node that has the files.
                        maxLength: 253
                        type: string
                      proveMillis:
                        description: Time to compare it with the live cluster.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      restoreMillis:
                        description: Measured time from the file to the first linearizable read.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      revision:
                        description: Revision of etcd in it.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      saveMillis:
                        description: Time to save it.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      sha256:
                        description: SHA-256 of the snapshot.
                        maxLength: 64
                        type: string
                      time:
                        description: When it was taken.
                        maxLength: 40
                        type: string
                    required:
                    - bytes
                    - keys
                    - keysCompared
                    - member
                    - name
                    - node
                    - proveMillis
                    - restoreMillis
                    - revision
                    - saveMillis
                    - sha256
                    - time
                    type: object
                  nodes:
                    description: What each control-plane node has.
                    items:
                      properties:
                        attemptTime:
                          description: When a backup was last tried there.
                          maxLength: 40
                          type: string
                        checkedTime:
                          description: When a pod last looked after its folder.
                          maxLength: 40
                          type: string
                        count:
                          description: Proven backups on it.
                          maximum: 1000000.0
                          minimum: 0.0
                          type: integer
                        name:
                          description: Name of the node.
                          maxLength: 253
                          type: string
                        newest:
                          description: The newest of them.
                          properties:
                            bytes:
                              description: Size of the snapshot.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            keys:
                              description: Keys in it.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            keysCompared:
                              description: Keys whose values were compared.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            member:
                              description: Member that has sent the snapshot.
                              maxLength: 253
                              type: string
                            name:
                              description: "Name of its files, without the ending."
                              maxLength: 300
                              type: string
                            node:
                              description: Node that has the files.
                              maxLength: 253
                              type: string
                            proveMillis:
                              description: Time to compare it with the live cluster.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            restoreMillis:
                              description: Measured time from the file to the first linearizable read.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            revision:
                              description: Revision of etcd in it.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            saveMillis:
                              description: Time to save it.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            sha256:
                              description: SHA-256 of the snapshot.
                              maxLength: 64
                              type: string
                            time:
                              description: When it was taken.
                              maxLength: 40
                              type: string
                          required:
                          - bytes
                          - keys
                          - keysCompared
                          - member
                          - name
                          - node
                          - proveMillis
                          - restoreMillis
                          - revision
                          - saveMillis
                          - sha256
                          - time
                          type: object
                        oldestTime:
                          description: When its oldest backup was taken.
                          maxLength: 40
                          type: string
                        problem:
                          description: "A failed pod, shortened history or key change."
                          maxLength: 1024
                          type: string
                        provenTools:
                          description: Checksum of the tools that last restored a backup there.
                          maxLength: 64
                          type: string
                        unusableImage:
                          description: Image of its member that was found to lack the tools for a restore.
                          maxLength: 1024
                          type: string
                      required:
                      - checkedTime
                      - count
                      - name
                      type: object
                    maxItems: 64
                    type: array
                  offsite:
                    description: The newest backup in the off-site store.
                    properties:
                      name:
                        description: Name of the backup.
                        maxLength: 300
                        type: string
                      secret:
                        description: Secret that names the store.
                        maxLength: 253
                        type: string
                      time:
                        description: When the backup was taken.
                        maxLength: 40
                        type: string
                      uploadMillis:
                        description: Time to send it and read it back.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                    required:
                    - name
                    - secret
                    - time
                    - uploadMillis
                    type: object
                  offsiteFailure:
                    description: Why the last upload failed; absent after a success.
                    properties:
                      count:
                        description: Failures in a row.
                        maximum: 1000000.0
                        minimum: 0.0
                        type: integer
                      message:
                        description: "The cause, and what to do."
                        maxLength: 1024
                        type: string
                      reason:
                        description: Reason of the condition.
                        maxLength: 64
                        type: string
                      time:
                        description: When its pod was created.
                        maxLength: 40
                        type: string
                    required:
                    - count
                    - message
                    - reason
                    - time
                    type: object
                  oldestTime:
                    description: When the oldest backup on any node was taken.
                    maxLength: 40
                    type: string
                  request:
                    description: "The last value of the annotation mainstay.dev/backup whose backup has ended, well or not."
                    maxLength: 253
                    type: string
                  runningOn:
                    description: Node on which a backup is being taken.
                    maxLength: 253
                    type: string
                  uploadingSince:
                    description: When the pod of a slow upload was created; absent if none runs.
                    maxLength: 40
                    type: string
                required:
                - folder
                - intervalMinutes
                - nodes
                type: object
              clusterID:
                description: etcd's id of the cluster.
                pattern: "^[0-9a-f]{16}$"
                type: string
              conditions:
                description: docs/etcd-conditions.md explains them.
                items:
                  properties:
                    lastTransitionTime:
                      description: When status last changed.
                      maxLength: 40
                      minLength: 1
                      type: string
                    message:
                      description: "Why, and what to do, for people."
                      maxLength: 2048
                      type: string
                    observedGeneration:
                      description: Generation of the resource that it was computed for.
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: integer
                    reason:
                      description: "Why, as one word for programs."
                      maxLength: 64
                      minLength: 1
                      type: string
                    status:
                      description: "Whether it holds. Unknown: nobody could find out."
                      pattern: ^(True|False|Unknown)$
                      type: string
                    type:
                      description: "What the condition is about, for example Ready."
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
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              disruption:
                description: "Which node may be taken down now, over etcd and load balancers."
                properties:
                  allowed:
                    description: "Whether any one node, whichever it is, may be taken down now."
                    type: boolean
                  guard:
                    description: The drain guard; only with spec.disruption.guard.
                    properties:
                      gone:
                        description: Cordoned nodes without a running guard pod. They count as switched off.
                        items:
                          properties:
                            bootID:
                              description: Its boot id when it lost its guard pod.
                              maxLength: 64
                              type: string
                            node:
                              description: Name of the node.
                              maxLength: 253
                              type: string
                          required:
                          - bootID
                          - node
                          type: object
                        maxItems: 64
                        type: array
                      guarded:
                        description: Nodes whose drain has to wait for the operator.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 64
                        type: array
                      leaderMoves:
                        description: "The last moves of etcd's leadership that the operator asked for, oldest first. They do not count as LeaderChurn."
                        items:
                          properties:
                            term:
                              description: Raft term of the leader that was asked to hand over.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            time:
                              description: When it was first asked.
                              maxLength: 40
                              type: string
                          required:
                          - term
                          - time
                          type: object
                        maxItems: 16
                        type: array
                      message:
                        description: The state in words.
                        maxLength: 1024
                        type: string
                      permit:
                        description: The one node that may be drained now.
                        properties:
                          bootID:
                            description: Its boot id when it got the permit.
                            maxLength: 64
                            type: string
                          node:
                            description: Name of the node.
                            maxLength: 253
                            type: string
                          nodeUID:
                            description: UID of its Node object.
                            maxLength: 64
                            type: string
                          since:
                            description: When it got the permit.
                            maxLength: 40
                            type: string
                          step:
                            description: "MovingLeader, MovingTraffic, or Released once the drain can end."
                            maxLength: 64
                            type: string
                        required:
                        - bootID
                        - node
                        - nodeUID
                        - since
                        - step
                        type: object
                      reason:
                        description: The state in one word; docs/etcd-conditions.md lists them.
                        maxLength: 64
                        type: string
                      unguarded:
                        description: Nodes whose drain nothing would hold back now.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 64
                        type: array
                      waiting:
                        description: Drains that have begun and cannot end yet.
                        items:
                          properties:
                            message:
                              description: "What it waits for, and what to do."
                              maxLength: 1024
                              type: string
                            node:
                              description: Name of the node.
                              maxLength: 253
                              type: string
                            reason:
                              description: "What it waits for, in one word."
                              maxLength: 64
                              type: string
                            since:
                              description: When the drain was first seen.
                              maxLength: 40
                              type: string
                          required:
                          - message
                          - node
                          - reason
                          - since
                          type: object
                        maxItems: 64
                        type: array
                    required:
                    - message
                    - reason
                    type: object
                  message:
                    description: The answer in words.
                    maxLength: 1024
                    type: string
                  nodes:
                    description: "Nodes of which any one, but only one, may be taken down now."
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 64
                    type: array
                  reason:
                    description: Reason of the condition DisruptionAllowed.
                    maxLength: 64
                    type: string
                  validUntil:
                    description: "Do not use the answer after this time. It passes if the status cannot be written, for example because the database is full."
                    maxLength: 40
                    type: string
                required:
                - allowed
                - message
                - nodes
                - reason
                type: object
              etcdVersion:
                description: Lowest version among the members that answer.
                maxLength: 32
                type: string
              failureDomains:
                description: Zones of the members' nodes or endpoints.
                items:
                  properties:
                    ifLost:
                      description: What becomes of quorum if the zone fails now.
                      enum:
                      - QuorumKept
                      - QuorumLost
                      - Unknown
                      type: string
                    name:
                      description: Name of the zone.
                      maxLength: 63
                      type: string
                    voters:
                      description: Voters in it.
                      maximum: 16.0
                      minimum: 0.0
                      type: integer
                  required:
                  - ifLost
                  - name
                  - voters
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              history:
                description: "Changes of the state, oldest first."
                items:
                  properties:
                    from:
                      description: The state before.
                      enum:
                      - AtRisk
                      - Degraded
                      - Healthy
                      - QuorumLost
                      - ReadOnly
                      - SplitBrain
                      - Unknown
                      type: string
                    observedBy:
                      description: Replica of the operator that saw it.
                      maxLength: 253
                      type: string
                    reason:
                      description: Why it changed.
                      maxLength: 512
                      type: string
                    time:
                      description: When the state changed.
                      maxLength: 40
                      type: string
                    to:
                      description: The state after.
                      enum:
                      - AtRisk
                      - Degraded
                      - Healthy
                      - QuorumLost
                      - ReadOnly
                      - SplitBrain
                      - Unknown
                      type: string
                  required:
                  - from
                  - observedBy
                  - reason
                  - time
                  - to
                  type: object
                maxItems: 20
                type: array
              leader:
                description: The raft leader.
                properties:
                  memberID:
                    description: Id of the member.
                    pattern: "^[0-9a-f]{16}$"
                    type: string
                  name:
                    description: Name of the member.
                    maxLength: 253
                    type: string
                  node:
                    description: Node that runs it.
                    maxLength: 253
                    type: string
                  since:
                    description: When this leader was first seen.
                    maxLength: 40
                    type: string
                  term:
                    description: The raft term.
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: integer
                required:
                - memberID
                - since
                - term
                type: object
              members:
                description: etcd's member list.
                items:
                  properties:
                    alarms:
                      description: Alarms that etcd holds for this member.
                      items:
                        enum:
                        - CORRUPT
                        - NOSPACE
                        type: string
                      maxItems: 4
                      type: array
                    certNotAfter:
                      description: When the first certificate of the chain expires that the member showed last.
                      maxLength: 40
                      type: string
                    clientURLs:
                      description: Its addresses for clients.
                      items:
                        maxLength: 300
                        type: string
                      maxItems: 8
                      type: array
                    dbSizeMiB:
                      description: Size of the database file.
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: integer
                    health:
                      description: What its last probe showed.
                      enum:
                      - Isolated
                      - NoLeader
                      - Participating
                      - ReadFailed
                      - Replicating
                      - Unreachable
                      - Unstarted
                      type: string
                    id:
                      description: Id of the member.
                      pattern: "^[0-9a-f]{16}$"
                      type: string
                    ifLost:
                      description: What becomes of quorum if this member fails now.
                      enum:
                      - QuorumKept
                      - QuorumLost
                      - Unknown
                      type: string
                    inUsePercent:
                      description: Share of the file that holds data.
                      maximum: 100.0
                      minimum: 0.0
                      type: integer
                    lastSeen:
                      description: "When the member last answered, as of the last write."
                      maxLength: 40
                      type: string
                    lastTransitionTime:
                      description: When health last changed.
                      maxLength: 40
                      type: string
                    message:
                      description: Details of its health.
                      maxLength: 512
                      type: string
                    name:
                      description: Name of the member.
                      maxLength: 253
                      type: string
                    node:
                      description: Kubernetes node that runs the member.
                      maxLength: 253
                      type: string
                    peerURLs:
                      description: Its addresses for other members.
                      items:
                        maxLength: 300
                        type: string
                      maxItems: 8
                      type: array
                    quotaPercent:
                      description: Share of the space quota in use; from etcd 3.6 on.
                      maximum: 100.0
                      minimum: 0.0
                      type: integer
                    raftLag:
                      description: How far the member follows raft's log.
                      enum:
                      - Behind
                      - Current
                      - Stuck
                      - Unknown
                      type: string
                    role:
                      description: What it does in raft.
                      enum:
                      - Follower
                      - Leader
                      - Learner
                      - Unknown
                      - Unstarted
                      type: string
                    safeToDisrupt:
                      description: "Whether the member's node may be taken down now: quorum and the virtual IPs are shown to outlive it."
                      type: boolean
                    version:
                      description: As the member says.
                      maxLength: 32
                      type: string
                    voter:
                      description: Whether it counts for the quorum. Learners do not.
                      type: boolean
                    zone:
                      description: "Label topology.kubernetes.io/zone of the node, or zone of the endpoint."
                      maxLength: 63
                      type: string
                  required:
                  - health
                  - id
                  - ifLost
                  - lastTransitionTime
                  - role
                  - safeToDisrupt
                  - voter
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - id
                x-kubernetes-list-type: map
              nodesWithoutMember:
                description: "Selected nodes that run no member, for more than 15 minutes."
                items:
                  maxLength: 253
                  type: string
                maxItems: 16
                type: array
              observedGeneration:
                description: Generation of the resource that this status is about; -1 before the first reconcile.
                maximum: 9.007199254740991E15
                minimum: -1.0
                type: integer
              orphanMembers:
                description: "Members that answer nobody and that no node runs, for more than 15 minutes."
                items:
                  properties:
                    id:
                      description: Id of the member.
                      pattern: "^[0-9a-f]{16}$"
                      type: string
                    name:
                      description: Name of the member.
                      maxLength: 253
                      type: string
                    peerURL:
                      description: Its address for other members.
                      maxLength: 300
                      type: string
                    removable:
                      description: Whether the voters that answer have a quorum without it.
                      type: boolean
                    since:
                      description: Since when it is an orphan.
                      maxLength: 40
                      type: string
                    why:
                      description: Why it is removable or not.
                      maxLength: 512
                      type: string
                  required:
                  - id
                  - removable
                  - since
                  - why
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - id
                x-kubernetes-list-type: map
              plannedActions:
                description: "What should be done, most urgent first; only with spec.actions.mode Recommend or Repair."
                items:
                  properties:
                    blockedBy:
                      description: Every gate that says no. Absent without one.
                      items:
                        properties:
                          gate:
                            description: The check that fails.
                            enum:
                            - AskableMember
                            - GraceOver
                            - LeaderLast
                            - LeaderSettled
                            - MembershipSettled
                            - NoBackupRunning
                            - NoCorruption
                            - NoNodeJoining
                            - NoOtherLearner
                            - NodesKnown
                            - NotPaused
                            - ObservationFresh
                            - OneAtATime
                            - OneCluster
                            - QuorumProven
                            - SpaceFreed
                            - SuccessorReady
                            - ToleranceKept
                            - ViewsAgree
                            type: string
                          message:
                            description: Why it fails.
                            maxLength: 512
                            type: string
                        required:
                        - gate
                        - message
                        type: object
                      maxItems: 16
                      type: array
                    command:
                      description: To be run as it is. Absent while blocked.
                      maxLength: 2048
                      type: string
                    member:
                      description: "Its node, or its name, or its id."
                      maxLength: 253
                      type: string
                    memberID:
                      description: Id of the member that it is about.
                      pattern: "^[0-9a-f]{16}$"
                      type: string
                    since:
                      description: Since when it is called for.
                      maxLength: 40
                      type: string
                    type:
                      description: "What to do: docs/etcd-repairs.md#recommendations."
                      enum:
                      - Defragment
                      - DisarmNoSpace
                      - EvictLearner
                      - MoveLeader
                      - RemoveOrphan
                      type: string
                    why:
                      description: What it is good for.
                      maxLength: 512
                      type: string
                  required:
                  - since
                  - type
                  - why
                  type: object
                maxItems: 32
                type: array
              probe:
                description: The round of probes that this status is based on.
                properties:
                  time:
                    description: Time of the round.
                    maxLength: 40
                    type: string
                required:
                - time
                type: object
              quorum:
                description: The numbers behind the state.
                properties:
                  faultToleranceNominal:
                    description: Failures that this many voters survive when all are well.
                    maximum: 8.0
                    minimum: 0.0
                    type: integer
                  faultToleranceNow:
                    description: "Further voters that may fail from here. A lower bound: unknown voters do not count. Negative while quorum is lost: so many voters have to come back. Absent while it is not known."
                    maximum: 8.0
                    minimum: -16.0
                    type: integer
                  faultToleranceUpper:
                    description: The same if every unknown voter takes part.
                    maximum: 8.0
                    minimum: -16.0
                    type: integer
                  lastProvenTime:
                    description: When a member last answered a linearizable read.
                    maxLength: 40
                    type: string
                  learners:
                    description: Members that do not vote.
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  participating:
                    description: Voters that answered a linearizable read.
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  precision:
                    description: "How the quorum or its loss is known. Inferred: some voters cannot be asked, but all other signs show a loss. None: it is not known."
                    enum:
                    - Inferred
                    - None
                    - Proven
                    type: string
                  required:
                    description: "Voters that must agree: more than half of votingMembers."
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  unknown:
                    description: "Voters that may or may not take part: they cannot be asked."
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  votingMembers:
                    description: "Voters in the member list, running or not."
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                required:
                - faultToleranceNominal
                - learners
                - participating
                - precision
                - required
                - unknown
                - votingMembers
                type: object
              quorumText:
                description: "Voters that take part, of all voters."
                maxLength: 16
                type: string
              recoveryPlan:
                description: "How to get the quorum back. It appears when the quorum is lost, and stays the same until the old cluster has a quorum again, or the new one has as many voters."
                properties:
                  member:
                    description: "Its node, or its name, or its id."
                    maxLength: 253
                    type: string
                  memberID:
                    description: Member with the highest applied index among those that answered and were not corrupt. Absent if there was none.
                    pattern: "^[0-9a-f]{16}$"
                    type: string
                  raftIndex:
                    description: Raft index of that member.
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: integer
                  raftTerm:
                    description: Raft term of that member.
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: integer
                  steps:
                    description: "What a person has to do, in this order. The lines after the first are commands for a shell."
                    items:
                      maxLength: 2048
                      type: string
                    maxItems: 32
                    type: array
                required:
                - steps
                type: object
              repairs:
                description: What the operator has changed in etcd; only with spec.actions.mode Repair.
                properties:
                  actions:
                    description: "The last repairs, oldest first."
                    items:
                      properties:
                        memberID:
                          description: Id of the member that it is about.
                          pattern: "^[0-9a-f]{16}$"
                          type: string
                        message:
                          description: "What was done, or why it failed."
                          maxLength: 1024
                          type: string
                        result:
                          description: "Whether it has ended, and how."
                          enum:
                          - Failed
                          - Running
                          - Succeeded
                          type: string
                        time:
                          description: When it began.
                          maxLength: 40
                          type: string
                        type:
                          description: "RemoveOrphan, MoveLeader, or DisarmNoSpace for the whole cure of a full database."
                          enum:
                          - Defragment
                          - DisarmNoSpace
                          - EvictLearner
                          - MoveLeader
                          - RemoveOrphan
                          type: string
                      required:
                      - message
                      - result
                      - time
                      - type
                      type: object
                    maxItems: 16
                    type: array
                  leaderMoves:
                    description: "The last moves of etcd's leadership off a cordoned node, oldest first. They do not count as LeaderChurn."
                    items:
                      properties:
                        term:
                          description: Raft term of the leader that was asked to hand over.
                          maximum: 9.007199254740991E15
                          minimum: 0.0
                          type: integer
                        time:
                          description: When it was first asked.
                          maxLength: 40
                          type: string
                      required:
                      - term
                      - time
                      type: object
                    maxItems: 16
                    type: array
                  nodes:
                    description: The Node on which each member last worked. Only its deletion allows a removal.
                    items:
                      properties:
                        memberID:
                          description: Id of the member.
                          pattern: "^[0-9a-f]{16}$"
                          type: string
                        node:
                          description: Name of the node.
                          maxLength: 253
                          type: string
                        nodeUID:
                          description: UID of its Node object.
                          maxLength: 64
                          type: string
                      required:
                      - memberID
                      - node
                      - nodeUID
                      type: object
                    maxItems: 16
                    type: array
                type: object
              state:
                description: "The worst thing that is true now, after its hold time."
                enum:
                - AtRisk
                - Degraded
                - Healthy
                - QuorumLost
                - ReadOnly
                - SplitBrain
                - Unknown
                type: string
              summary:
                description: The state in one sentence.
                maxLength: 1024
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
