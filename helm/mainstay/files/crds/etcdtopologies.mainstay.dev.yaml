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
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: Ready
      type: string
    - jsonPath: .status.protection.backups
      name: Backups
      type: string
    - jsonPath: .status.backup.last.time
      name: Last-Backup
      type: date
    - jsonPath: .status.probe.time
      name: Observed
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: Age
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
            default:
              topology: Stacked
              stacked:
                clientPort: 2379
              probe:
                intervalSeconds: 2
              expectations:
                minFaultTolerance: 1
                requireZoneTolerance: false
                allowEven: false
              actions:
                mode: Observe
              paused: false
            properties:
              actions:
                default:
                  mode: Observe
                description: "Whether the operator recommends repairs of etcd, or carries them out."
                properties:
                  mode:
                    default: Observe
                    description: "Recommend fills status.plannedActions with recommended actions and their commands. Repair also removes a dead member whose Node was deleted, runs NOSPACE recovery on a full database, and moves the leadership off a cordoned node: docs/etcd.md#automatic-repairs. For that, the chart's value maintenance.enabled must be true."
                    enum:
                    - Observe
                    - Recommend
                    - Repair
                    type: string
                  moveSlowLeader:
                    description: "Moves etcd's leadership off a member whose disk is much slower than those of the others: docs/etcd.md#a-slow-member. It works in every mode, and no mode turns it on. The chart's value maintenance.enabled must be true."
                    type: boolean
                type: object
              backup:
                description: "Backups, each verified with a test restore: docs/backup.md. If unset, they are taken with the defaults wherever Mainstay can take them."
                properties:
                  enabled:
                    description: False turns backups off. Those on the nodes and in the store are not deleted.
                    type: boolean
                  intervalMinutes:
                    default: 15
                    description: "Minutes between backups. A restore usually loses at most one interval of writes, but can lose more: backups can fail, stop without a quorum, and are at least an hour apart while a voter is missing. See docs/backup.md#schedule-and-retention."
                    maximum: 1440.0
                    minimum: 5.0
                    type: integer
                  keep:
                    default: 8
                    description: Number of recent backups to retain on each control-plane node.
                    maximum: 100.0
                    minimum: 2.0
                    type: integer
                  keepDays:
                    default: 7
                    description: "Retention of older backups on each node, in days. They are kept at increasing intervals, as disk space allows."
                    maximum: 31.0
                    minimum: 1.0
                    type: integer
                  maxDiskPercent:
                    description: "Share of a disk, in percent, at which a node's backup history stops growing if the kubelet or etcd use that disk too. 10 if unset. The newest two backups, and requested and restored ones, are not deleted for it."
                    maximum: 100.0
                    minimum: 1.0
                    type: integer
                  offsite:
                    description: Uploads an encrypted copy of the backups to a store outside the cluster. Disabled if unset.
                    properties:
                      secretRef:
                        description: Secret in the operator's namespace with the store's settings and the public keys. The chart's value backup.secrets must list it.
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
                description: Settings for planned node maintenance.
                properties:
                  guard:
                    description: "Blocks the drain of a control-plane node until the node can be taken down safely, and until the virtual IPs, etcd's leadership and the load balancers' connections have moved off it. The operator then moves etcd's leadership itself. If unset, it is on once etcd has had three voters, unless the chart's value maintenance.enabled is false."
                    type: boolean
                type: object
              expectations:
                default:
                  minFaultTolerance: 1
                  requireZoneTolerance: false
                  allowEven: false
                description: Requirements that etcd must meet to be reported as healthy.
                properties:
                  allowEven:
                    description: "Whether an even number of voters is intended. It tolerates no more failures than one voter fewer, so the state is Degraded otherwise."
                    type: boolean
                  members:
                    description: "Expected number of voting members; must be odd. With any other number, the state is Degraded."
                    maximum: 9.0
                    minimum: 1.0
                    type: integer
                  minFaultTolerance:
                    default: 1
                    description: Number of additional member failures that etcd must tolerate; below it the state is AtRisk and FaultTolerant is False. 0 suits a single-node cluster.
                    maximum: 3.0
                    minimum: 0.0
                    type: integer
                  requireZoneTolerance:
                    description: "Whether etcd must also tolerate the loss of any one zone (node label topology.kubernetes.io/zone, or zone of the endpoint); if it does not, the state is AtRisk. Members without a zone count as one zone."
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: "expectations.members is an even number, which tolerates no more failures than one member fewer. Set an odd one: 1, 3, 5, 7 or 9."
                  rule: '!has(self.members) || self.members % 2 == 1'
              external:
                description: Endpoints and credentials of an external etcd.
                properties:
                  endpoints:
                    description: "Client URLs, one for each member. List all members, because etcd's own member list is unavailable without a quorum."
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
                        messageExpression: "'endpoint ' + self.url + ' is not https://host:port. ' + (self.url.contains(',') ? 'Give each member an entry of its own.' : 'Write the scheme https, a host name or address, and the client port, without a path or a slash at the end: the operator connects to etcd with a client certificate, and never over plain HTTP.')"
                        rule: "self.url.matches(r'^https://(([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?[.])*[A-Za-z]([A-Za-z0-9-]*[A-Za-z0-9])?|(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])([.](25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])){3}|\\[[0-9A-Fa-f:.]+\\])(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?$')"
                    maxItems: 9
                    minItems: 1
                    type: array
                  secretRef:
                    description: "Secret in the operator's namespace with the keys ca.crt, tls.crt and tls.key. The chart's value etcd.secrets must list it."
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
                description: "Pauses repairs and Events for this resource, for planned etcd maintenance. With the drain guard, drains of control-plane nodes wait until the pause ends. Monitoring, backups, status and metrics continue."
                type: boolean
              probe:
                default:
                  intervalSeconds: 2
                description: Timing of the etcd health probes.
                properties:
                  electionTimeoutSeconds:
                    description: "etcd's election timeout. A worse state is reported only after at least five timeouts. Defaults to 1 for kubeadm and an external etcd, and 5 for any other stacked etcd."
                    maximum: 50.0
                    minimum: 1.0
                    type: integer
                  intervalSeconds:
                    default: 2
                    description: "Seconds between probes. With the default of 2, the status shows a failed member within 10 s; a longer interval delays that."
                    maximum: 30.0
                    minimum: 1.0
                    type: integer
                type: object
              stacked:
                default:
                  clientPort: 2379
                description: Discovery settings for a stacked etcd.
                properties:
                  clientPort:
                    default: 2379
                    description: Client port of etcd on each node.
                    maximum: 65535.0
                    minimum: 1.0
                    type: integer
                  nodeSelector:
                    description: "Nodes that run a member. Defaults to all nodes with the label node-role.kubernetes.io/control-plane, whatever its value. With k3s and RKE2, those with the label node-role.kubernetes.io/etcd."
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
                type: object
              topology:
                default: Stacked
                description: "Where the members run. Stacked: one member on each control-plane node, as kubeadm sets it up. External: on machines that are named in external.endpoints."
                enum:
                - External
                - Stacked
                type: string
            type: object
            x-kubernetes-validations:
            - message: "spec.external is required for topology External, and not allowed otherwise. Set spec.external with endpoints and secretRef for External, or remove it for Stacked."
              rule: "self.topology == 'External' ? has(self.external) : !has(self.external)"
          status:
            default:
              observedGeneration: -1
            properties:
              backup:
                description: Backup status; absent while none are taken.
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
                            description: Version of etcd that computed the hash.
                            maxLength: 32
                            type: string
                          member:
                            description: Member that the snapshot was taken from.
                            maxLength: 253
                            type: string
                          revision:
                            description: Newest revision that the hash covers.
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
                        description: When a backup was last taken only for a comparison.
                        maxLength: 40
                        type: string
                    type: object
                  extraTime:
                    description: When the last extra backup began that made up for one on a node that was down.
                    maxLength: 40
                    type: string
                  failure:
                    description: Why the last backup failed; absent after a success.
                    properties:
                      count:
                        description: Number of consecutive failures.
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
                        description: When the failed pod was created.
                        maxLength: 40
                        type: string
                    required:
                    - count
                    - message
                    - reason
                    - time
                    type: object
                  folder:
                    description: Directory on each control-plane node that contains the backups and the restore script.
                    maxLength: 600
                    type: string
                  intervalMinutes:
                    description: Minutes between two backups.
                    maximum: 1000000.0
                    minimum: 0.0
                    type: integer
                  last:
                    description: The newest verified backup.
                    properties:
                      bytes:
                        description: Size of the snapshot.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      keys:
                        description: Number of keys in the snapshot.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      keysCompared:
                        description: Number of keys whose values were compared.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      member:
                        description: Member that the snapshot was taken from.
                        maxLength: 253
                        type: string
                      name:
                        description: "Name of the backup's files, without the extension."
                        maxLength: 300
                        type: string
                      node:
                        description: Node that stores the files.
                        maxLength: 253
                        type: string
                      proveMillis:
                        description: Time taken to verify the backup against the live cluster.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      restoreMillis:
                        description: "Duration of the test restore, up to the first linearizable read."
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      revision:
                        description: etcd revision of the snapshot.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      saveMillis:
                        description: Time taken to save the snapshot.
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: integer
                      sha256:
                        description: SHA-256 of the snapshot.
                        maxLength: 64
                        type: string
                      time:
                        description: When the backup was taken.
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
                    description: Backup status of each control-plane node.
                    items:
                      properties:
                        attemptTime:
                          description: When a backup was last attempted on the node.
                          maxLength: 40
                          type: string
                        certificates:
                          description: "The certificate and the CA in the node's /etc/kubernetes that expire first, and a file that cannot be read, with empty times. Absent if none was read."
                          items:
                            properties:
                              notAfter:
                                description: When it expires.
                                maxLength: 40
                                type: string
                              notBefore:
                                description: When it became valid.
                                maxLength: 40
                                type: string
                              path:
                                description: Path of the file.
                                maxLength: 128
                                type: string
                            required:
                            - notAfter
                            - notBefore
                            - path
                            type: object
                          maxItems: 3
                          type: array
                        checkedTime:
                          description: When a pod last checked the node's backup directory.
                          maxLength: 40
                          type: string
                        clusterID:
                          description: "etcd cluster ID at the last check; absent if the node's member did not participate then. A restore changes the ID, and the node is checked again."
                          pattern: "^[0-9a-f]{16}$"
                          type: string
                        count:
                          description: Number of verified backups on the node.
                          maximum: 1000000.0
                          minimum: 0.0
                          type: integer
                        historyLimited:
                          description: "True if the node keeps fewer backups than the retention asks for, because of spec.backup.maxDiskPercent."
                          type: boolean
                        keys:
                          description: The node's key files. A change starts a backup.
                          properties:
                            changedTime:
                              description: When a pod last found another digest.
                              maxLength: 40
                              type: string
                            digest:
                              description: Digest of the files' fingerprints.
                              maxLength: 64
                              type: string
                          required:
                          - digest
                          type: object
                        name:
                          description: Name of the node.
                          maxLength: 253
                          type: string
                        newerSecret:
                          description: "Time, resourceVersion and digests of a later off-site Secret than the present one, if the node knows one. A restore brings an earlier Secret back."
                          maxLength: 1024
                          type: string
                        newest:
                          description: The newest verified backup on the node.
                          properties:
                            bytes:
                              description: Size of the snapshot.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            keys:
                              description: Number of keys in the snapshot.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            keysCompared:
                              description: Number of keys whose values were compared.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            member:
                              description: Member that the snapshot was taken from.
                              maxLength: 253
                              type: string
                            name:
                              description: "Name of the backup's files, without the extension."
                              maxLength: 300
                              type: string
                            node:
                              description: Node that stores the files.
                              maxLength: 253
                              type: string
                            proveMillis:
                              description: Time taken to verify the backup against the live cluster.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            restoreMillis:
                              description: "Duration of the test restore, up to the first linearizable read."
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            revision:
                              description: etcd revision of the snapshot.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            saveMillis:
                              description: Time taken to save the snapshot.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            sha256:
                              description: SHA-256 of the snapshot.
                              maxLength: 64
                              type: string
                            time:
                              description: When the backup was taken.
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
                        oldData:
                          description: Path of the oldest directory member.before-* or member.undone-* that the restore script has left in etcd's data directory; absent if none was found.
                          maxLength: 512
                          type: string
                        oldestTime:
                          description: When the node's oldest backup was taken.
                          maxLength: 40
                          type: string
                        problem:
                          description: "Problem on the node: a failed pod, a shortened backup history or changed keys."
                          maxLength: 1024
                          type: string
                        problemDetails:
                          description: "What problem says, for programs; absent without a problem."
                          properties:
                            changedKeys:
                              description: Keys that have changed since some of the node's backups were taken.
                              items:
                                properties:
                                  backups:
                                    description: Number of backups that may need the older key.
                                    maximum: 1000000.0
                                    minimum: 0.0
                                    type: integer
                                  key:
                                    description: "EncryptionConfiguration, CA or ServiceAccountKey."
                                    maxLength: 64
                                    type: string
                                  newestTime:
                                    description: When the newest of them was taken.
                                    maxLength: 40
                                    type: string
                                  oldestTime:
                                    description: When the oldest of them was taken.
                                    maxLength: 40
                                    type: string
                                required:
                                - backups
                                - key
                                - newestTime
                                - oldestTime
                                type: object
                              maxItems: 16
                              type: array
                            failure:
                              description: Why the node's last pod failed; absent if it succeeded.
                              maxLength: 1024
                              type: string
                            historyShortened:
                              description: Whether lack of space has cost the node a backup within the last day.
                              type: boolean
                          required:
                          - changedKeys
                          - historyShortened
                          type: object
                        provenTools:
                          description: Checksum of the tools that last restored a backup on the node.
                          maxLength: 64
                          type: string
                        unusableImage:
                          description: "Image of the node's etcd member, if it lacks the tools for a restore."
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
                        description: Secret that configures the store.
                        maxLength: 253
                        type: string
                      time:
                        description: When the backup was taken.
                        maxLength: 40
                        type: string
                      uploadMillis:
                        description: Time taken to upload the backup and read it back.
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
                        description: Number of consecutive failures.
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
                        description: When the failed pod was created.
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
                    description: The last value of the annotation mainstay.dev/backup whose backup has completed or failed.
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
                description: etcd cluster ID.
                pattern: "^[0-9a-f]{16}$"
                type: string
              conditions:
                description: Conditions of etcd. See docs/reasons.md.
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
              disruption:
                description: "Which nodes can be taken down now, considering both etcd and the load balancers."
                properties:
                  allowed:
                    description: Whether any single node can be taken down now.
                    type: boolean
                  guard:
                    description: The drain guard; only with spec.disruption.guard.
                    properties:
                      gone:
                        description: Cordoned nodes without a running guard pod. They count as powered off.
                        items:
                          properties:
                            bootID:
                              description: Boot ID of the node when it lost its guard pod.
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
                        description: "Recent etcd leadership transfers that the operator requested, oldest first. They do not count as LeaderChurn."
                        items:
                          properties:
                            term:
                              description: Raft term in which the leadership transfer was requested.
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: integer
                            time:
                              description: When the transfer was first requested.
                              maxLength: 40
                              type: string
                          required:
                          - term
                          - time
                          type: object
                        maxItems: 16
                        type: array
                      message:
                        description: Human-readable description of the state.
                        maxLength: 1024
                        type: string
                      permit:
                        description: The one node that may be drained now.
                        properties:
                          bootID:
                            description: Boot ID of the node when the permit was granted.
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
                            description: When the permit was granted.
                            maxLength: 40
                            type: string
                          step:
                            description: "MovingLeader, MovingTraffic, or Released once the drain can complete."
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
                        description: Machine-readable state of the drain guard. See docs/reasons.md.
                        maxLength: 64
                        type: string
                      unguarded:
                        description: Nodes whose drain the guard cannot currently block.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 64
                        type: array
                      waiting:
                        description: Drains that have started and are blocked.
                        items:
                          properties:
                            message:
                              description: "Why the drain is blocked, and what to do."
                              maxLength: 1024
                              type: string
                            node:
                              description: Name of the node.
                              maxLength: 253
                              type: string
                            reason:
                              description: Machine-readable reason why the drain is blocked.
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
                    description: Human-readable explanation of the result.
                    maxLength: 1024
                    type: string
                  nodes:
                    description: Nodes that are safe to take down now. Take down only one of them.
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
                    description: "Do not use the result after this time. It expires if the status cannot be written, for example because the database is full."
                    maxLength: 40
                    type: string
                required:
                - allowed
                - message
                - nodes
                - reason
                type: object
              etcdVersion:
                description: Lowest version among the members that respond.
                maxLength: 32
                type: string
              failureDomains:
                description: Zones of the members' nodes or endpoints.
                items:
                  properties:
                    ifLost:
                      description: Effect on the quorum if the zone fails now.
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
                      description: Number of voters in the zone.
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
                      description: The previous state.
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
                      description: Operator replica that observed the change.
                      maxLength: 253
                      type: string
                    reason:
                      description: Why the state changed.
                      maxLength: 512
                      type: string
                    time:
                      description: When the state changed.
                      maxLength: 40
                      type: string
                    to:
                      description: The new state.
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
                    description: ID of the member.
                    pattern: "^[0-9a-f]{16}$"
                    type: string
                  name:
                    description: Name of the member.
                    maxLength: 253
                    type: string
                  node:
                    description: Node that runs the leader.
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
                      description: Active etcd alarms of the member.
                      items:
                        enum:
                        - CORRUPT
                        - NOSPACE
                        type: string
                      maxItems: 4
                      type: array
                    certNotAfter:
                      description: Earliest expiry time in the certificate chain that the member last presented.
                      maxLength: 40
                      type: string
                    clientURLs:
                      description: Client URLs of the member.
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
                      description: Result of the member's last probe.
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
                      description: ID of the member.
                      pattern: "^[0-9a-f]{16}$"
                      type: string
                    ifLost:
                      description: Effect on the quorum if this member fails now.
                      enum:
                      - QuorumKept
                      - QuorumLost
                      - Unknown
                      type: string
                    inUsePercent:
                      description: Percentage of the file that holds data.
                      maximum: 100.0
                      minimum: 0.0
                      type: integer
                    lastSeen:
                      description: "When the member last responded, as of the last status update."
                      maxLength: 40
                      type: string
                    lastTransitionTime:
                      description: When health last changed.
                      maxLength: 40
                      type: string
                    message:
                      description: Details of the member's health.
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
                      description: Peer URLs of the member.
                      items:
                        maxLength: 300
                        type: string
                      maxItems: 8
                      type: array
                    quotaPercent:
                      description: Percentage of the space quota in use; from etcd 3.6 on.
                      maximum: 100.0
                      minimum: 0.0
                      type: integer
                    raftLag:
                      description: How far the member lags behind the raft log.
                      enum:
                      - Behind
                      - Current
                      - Stuck
                      - Unknown
                      type: string
                    role:
                      description: Raft role of the member.
                      enum:
                      - Follower
                      - Leader
                      - Learner
                      - Unknown
                      - Unstarted
                      type: string
                    safeToDisrupt:
                      description: "Whether the member's node can be taken down now: the quorum and the virtual IPs are confirmed to remain available without it."
                      type: boolean
                    version:
                      description: etcd version that the member reports.
                      maxLength: 32
                      type: string
                    voter:
                      description: Whether the member counts towards the quorum. Learners do not.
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
                description: Selected nodes that have had no member for more than 15 minutes.
                items:
                  maxLength: 253
                  type: string
                maxItems: 16
                type: array
              observedGeneration:
                description: Generation of the resource that this status describes; -1 before the first reconciliation.
                maximum: 9.007199254740991E15
                minimum: -1.0
                type: integer
              orphanMembers:
                description: Members that have been unreachable and without a node for more than 15 minutes.
                items:
                  properties:
                    id:
                      description: ID of the member.
                      pattern: "^[0-9a-f]{16}$"
                      type: string
                    name:
                      description: Name of the member.
                      maxLength: 253
                      type: string
                    peerURL:
                      description: Peer URL of the member.
                      maxLength: 300
                      type: string
                    removable:
                      description: Whether the responding voters have a quorum without this member.
                      type: boolean
                    since:
                      description: When the member became an orphan.
                      maxLength: 40
                      type: string
                    why:
                      description: Why the member can or cannot be removed.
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
                description: "Recommended actions, most urgent first; only with spec.actions.mode Recommend or Repair."
                items:
                  properties:
                    blockedBy:
                      description: Safety checks that block the action. Absent if none does.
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
                            description: Why the check fails.
                            maxLength: 512
                            type: string
                        required:
                        - gate
                        - message
                        type: object
                      maxItems: 16
                      type: array
                    command:
                      description: "Command to run, without changes. Absent while the action is blocked."
                      maxLength: 2048
                      type: string
                    member:
                      description: "The member's node, or else its name or ID."
                      maxLength: 253
                      type: string
                    memberID:
                      description: ID of the affected member.
                      pattern: "^[0-9a-f]{16}$"
                      type: string
                    since:
                      description: When the action was first recommended.
                      maxLength: 40
                      type: string
                    type:
                      description: Type of the action. See docs/etcd.md#recommendations.
                      enum:
                      - Defragment
                      - DisarmNoSpace
                      - EvictLearner
                      - MoveLeader
                      - RemoveOrphan
                      type: string
                    why:
                      description: Why the action is recommended.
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
                description: The probe that this status is based on.
                properties:
                  time:
                    description: Time of the probe.
                    maxLength: 40
                    type: string
                required:
                - time
                type: object
              protection:
                description: Whether backups and the drain guard work.
                properties:
                  backups:
                    description: "Working, Failing, Off, Starting before the first backup, or Unknown while no operator checks."
                    maxLength: 16
                    type: string
                  backupsMessage:
                    description: "Why backups are off or fail, and what to do."
                    maxLength: 2048
                    type: string
                  guardFailingSince:
                    description: Since when the drain guard has not worked.
                    maxLength: 40
                    type: string
                  hadThreeVoters:
                    description: "Whether etcd has had three voters. From then on, the drain guard is on by default."
                    type: boolean
                  noBackupSince:
                    description: Since when backups have been on without a verified one.
                    maxLength: 40
                    type: string
                required:
                - backups
                type: object
              quorum:
                description: Quorum and fault tolerance.
                properties:
                  faultToleranceNominal:
                    description: Number of voter failures that etcd tolerates when all voters are healthy.
                    maximum: 8.0
                    minimum: 0.0
                    type: integer
                  faultToleranceNow:
                    description: "Number of additional voter failures that etcd tolerates now. This is a lower bound: unknown voters do not count. While quorum is lost it is negative, and gives the number of voters that must recover. Absent if unknown."
                    maximum: 8.0
                    minimum: -16.0
                    type: integer
                  faultToleranceUpper:
                    description: "Upper bound of the current fault tolerance, which assumes that every unknown voter is healthy."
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
                    description: "How the quorum or its loss was determined. Inferred: some voters cannot be probed, but all other signs show a loss. None: it is unknown."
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
                    description: "Voters whose state is unknown, because they cannot be probed."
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
                description: "Number of participating voters, out of all voters."
                maxLength: 16
                type: string
              recoveryPlan:
                description: "Plan to recover from quorum loss. It appears when the quorum is lost, and stays the same until the old cluster has a quorum again, or the new one has as many voters."
                properties:
                  member:
                    description: "The member's node, or else its name or ID."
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
                    description: "Manual recovery steps, in order. In each step, the lines after the first are shell commands."
                    items:
                      maxLength: 2048
                      type: string
                    maxItems: 32
                    type: array
                required:
                - steps
                type: object
              repairs:
                description: Repairs that the operator has run; only with spec.actions.mode Repair.
                properties:
                  actions:
                    description: "Recent repairs, oldest first."
                    items:
                      properties:
                        memberID:
                          description: ID of the affected member.
                          pattern: "^[0-9a-f]{16}$"
                          type: string
                        message:
                          description: "What was done, or why it failed."
                          maxLength: 1024
                          type: string
                        result:
                          description: Progress or result of the repair.
                          enum:
                          - Failed
                          - Running
                          - Succeeded
                          type: string
                        time:
                          description: When the repair started.
                          maxLength: 40
                          type: string
                        type:
                          description: "RemoveOrphan, MoveLeader, or DisarmNoSpace for the entire NOSPACE recovery of a full database."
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
                    description: "Recent etcd leadership transfers away from a cordoned node or a slow disk, oldest first. They do not count as LeaderChurn."
                    items:
                      properties:
                        term:
                          description: Raft term in which the leadership transfer was requested.
                          maximum: 9.007199254740991E15
                          minimum: 0.0
                          type: integer
                        time:
                          description: When the transfer was first requested.
                          maxLength: 40
                          type: string
                      required:
                      - term
                      - time
                      type: object
                    maxItems: 16
                    type: array
                  nodes:
                    description: The Node on which each member was last healthy. Only its deletion allows a removal.
                    items:
                      properties:
                        memberID:
                          description: ID of the member.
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
              restore:
                description: The last restore of etcd; absent if none is known.
                properties:
                  awaitedNodes:
                    description: Former members that have not rejoined yet.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 16
                    type: array
                  backup:
                    description: Name of the restored backup. Absent if etcd was rebuilt from that member's own data.
                    maxLength: 300
                    type: string
                  backupTime:
                    description: When that backup was taken.
                    maxLength: 40
                    type: string
                  node:
                    description: "Where the restore ran: the name of that node's etcd member."
                    maxLength: 253
                    type: string
                  time:
                    description: When the restore ran.
                    maxLength: 40
                    type: string
                required:
                - node
                - time
                type: object
              state:
                description: "Overall state of etcd: the most severe state that applies and has lasted for its hold time."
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
        type: object
    served: true
    storage: true
    subresources:
      status: {}
