{{- if .Values.alerts.enabled }}
{{- $docs := trimSuffix "/" .Values.alerts.runbookBaseUrl }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: mainstay
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.metadataWith" (dict "root" . "labels" .Values.alerts.labels) | nindent 2 }}
spec:
  {{- $groups := include "mainstay.alertGroups" . }}
  {{- /* Without a place for the docs, a link would lead nowhere. */}}
  {{- if not $docs }}
  {{- $groups = regexReplaceAll "\n *runbook_url: [^\n]*" $groups "" }}
  {{- end }}
  {{- $groups | nindent 2 }}
{{- end }}
{{- define "mainstay.alertGroups" }}
{{- $docs := trimSuffix "/" .Values.alerts.runbookBaseUrl }}
{{- $port := .Values.operator.port }}
{{- /* Every replica tells what it sees, and what it does not know is not a number, which max and min
       leave out and no comparison meets. So a statement holds as soon as one replica can prove it,
       and a replica that is cut off raises no alarm about etcd. */}}
groups:
- name: mainstay-etcd
  rules:
  # Each replica's number is a lower bound, so the highest is the truest.
  - alert: MainstayEtcdToleranceExhausted
    expr: max by (topology) (mainstay_etcd_fault_tolerance{kind="now"}) == 0 and max by (topology) (mainstay_etcd_fault_tolerance{kind="nominal"}) > 0
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: One more failure stops etcd {{ "{{ $labels.topology }}" }}.
      description: etcd has a quorum, but tolerates no further member failure. Do not take a node down; repair the member or the link that kubectl describe etcdtopo {{ "{{ $labels.topology }}" }} names.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdtoleranceexhausted
  # A replica that is cut off says Unknown, and one alone may miss a member: all have to say it.
  - alert: MainstayEtcdAtRisk
    expr: min by (topology) (mainstay_etcd_state{state="AtRisk"}) == 1 and max by (topology) (mainstay_etcd_fault_tolerance{kind="now"}) > 0
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: etcd {{ "{{ $labels.topology }}" }} is at risk, although it tolerates another member failure.
      description: The loss of one zone would stop it, its fault tolerance is lower than expected, a member reports corrupted data, or certificates are about to expire. kubectl describe etcdtopo {{ "{{ $labels.topology }}" }} says which.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdatrisk
  - alert: MainstayEtcdReadOnly
    expr: max by (topology) (mainstay_etcd_state{state="ReadOnly"}) == 1
    for: 15s
    labels: {severity: critical}
    annotations:
      summary: etcd {{ "{{ $labels.topology }}" }} refuses every write, because its database is full.
      description: The API server can only read. Compact etcd, defragment each member, then disarm the alarm NOSPACE. Defragmenting etcd before 3.5.23, or 3.6.0 to 3.6.4, can damage data, so raise the quota there instead. curl -s 127.0.0.1:{{ $port }} on a control-plane node shows the steps.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdreadonly
  - alert: MainstayEtcdQuorumLost
    expr: max by (topology) (mainstay_etcd_quorum_available) == 0
    for: 15s
    labels: {severity: critical}
    annotations:
      summary: etcd {{ "{{ $labels.topology }}" }} has lost its quorum.
      description: The API server cannot write, and kubectl may not answer. On a control-plane node, curl -s 127.0.0.1:{{ $port }} shows the failed members and the recovery steps.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdquorumlost
  - alert: MainstayEtcdQuorumUnknown
    expr: min by (topology) (mainstay_etcd_state{state="Unknown"}) == 1
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: No operator replica can determine whether etcd {{ "{{ $labels.topology }}" }} has a quorum.
      description: The credentials are missing or refused, or no member is reachable from any replica. etcd itself may be healthy; the condition QuorumAvailable has the reason.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdquorumunknown
  - alert: MainstayEtcdSplitBrain
    expr: max by (topology) (mainstay_etcd_state{state="SplitBrain"}) == 1
    for: 15s
    labels: {severity: critical}
    annotations:
      summary: Members of different clusters answer as etcd {{ "{{ $labels.topology }}" }}.
      description: Stop the clients that write, and find the member that was started with new or old data.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdsplitbrain
  - alert: MainstayEtcdObservationStale
    expr: mainstay_etcd_observation_age_seconds > 180
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: A replica has not observed etcd {{ "{{ $labels.topology }}" }} for {{ "{{ $value | humanizeDuration }}" }}.
      description: Its probes are stuck, so it reports Unknown. Check the log of the operator's pod {{ "{{ $labels.instance }}" }}.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdobservationstale
  - alert: MainstayEtcdCertificateExpiring
    expr: min by (topology, member, node) (mainstay_etcd_certificate_expiry_timestamp_seconds) - time() < 30 * 86400
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: The certificate of etcd member {{ "{{ $labels.member }}" }} expires in {{ "{{ $value | humanizeDuration }}" }}.
      description: Once it has expired, API servers and the other members refuse the member. Renew it (kubeadm certs renew all if kubeadm issued it) and restart the member, one at a time.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdcertificateexpiring
  - alert: MainstayEtcdCertificateEnding
    expr: min by (topology, member, node) (mainstay_etcd_certificate_expiry_timestamp_seconds) - time() < 86400
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: The certificate of etcd member {{ "{{ $labels.member }}" }} expires within a day, or has expired.
      description: kubeadm issues all members' certificates on the same day, so etcd may lose its quorum. Renew it (kubeadm certs renew all if kubeadm issued it) and restart the member, one at a time.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdcertificateending
  # Not the condition on the resource: a corrupted etcd refuses to store it.
  - alert: MainstayEtcdCorrupt
    expr: max by (topology) (mainstay_etcd_corrupt) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: A member of etcd {{ "{{ $labels.topology }}" }} has corrupted data.
      description: It is unknown which member has the correct data. Do not take a node down. Save a snapshot of each member, and replace the member that curl -s 127.0.0.1:{{ $port }} on a control-plane node names.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdcorrupt
  - alert: MainstayEtcdQuotaHigh
    expr: max by (kind, name, reason) (mainstay_condition{type="StorageHealthy",status="False",reason=~"QuotaHigh|QuotaCritical"}) == 1
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: The database of etcd {{ "{{ $labels.name }}" }} is nearly full.
      description: When it is full, etcd refuses every write. Compact and defragment it, find the source of the writes, or raise the quota. Defragmenting etcd before 3.5.23, or 3.6.0 to 3.6.4, can damage data, so raise the quota there instead.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdquotahigh
  - alert: MainstayEtcdMembershipWrong
    expr: max by (kind, name, reason) (mainstay_condition{type="MembershipConsistent",status="False"}) == 1
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: The member list of etcd {{ "{{ $labels.name }}" }} is inconsistent ({{ "{{ $labels.reason }}" }}).
      description: A member without a node, a node without a member, or an even number of voters reduces fault tolerance. kubectl describe etcdtopo {{ "{{ $labels.name }}" }} says which.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdmembershipwrong
  - alert: MainstayEtcdSlow
    expr: max by (kind, name, reason) (mainstay_condition{type="PerformanceHealthy",status="False",reason!="MetricsUnavailable"}) == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: etcd {{ "{{ $labels.name }}" }} is slow ({{ "{{ $labels.reason }}" }}).
      description: A slow disk or network makes members lose the leader, and the API server time out. kubectl describe etcdtopo {{ "{{ $labels.name }}" }} names the member.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdslow
  # A replica that reaches no API server does not learn that a drain has ended.
  - alert: MainstayDrainWaiting
    expr: time() - max by (topology, node) (mainstay_etcd_drain_waiting_timestamp_seconds unless on (instance) mainstay_api_reachable == 0) > 1800
    for: 0m
    labels: {severity: warning}
    annotations:
      summary: The drain of {{ "{{ $labels.node }}" }} has been waiting for {{ "{{ $value | humanizeDuration }}" }}.
      description: The drain guard is blocking it. kubectl describe etcdtopo {{ "{{ $labels.topology }}" }} says why. If the drain was cancelled, uncordon the node.
      runbook_url: {{ $docs }}/alerts.md#mainstaydrainwaiting
  # The second part is for backups that the chart does not allow, which have no metrics.
  - alert: MainstayEtcdBackupOverdue
    expr: time() - max by (topology) (mainstay_etcd_backup_last_success_timestamp_seconds) > 2 * max by (topology) (mainstay_etcd_backup_interval_seconds) or max by (topology) (label_replace(mainstay_condition{type="BackupCurrent",reason="NotAllowed"}, "topology", "$1", "name", "(.*)"))
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: etcd {{ "{{ $labels.topology }}" }} has no recent backup.
      description: A restore would lose more than two intervals of data. The condition BackupCurrent has the cause.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdbackupoverdue
  - alert: MainstayEtcdBackupNotRestorable
    expr: max by (name) (mainstay_condition{type="BackupRestorable",status="False"}) == 1
    for: 0m
    labels: {severity: critical}
    annotations:
      summary: The last backup of etcd {{ "{{ $labels.name }}" }} failed verification.
      description: It could not be restored, or its data differ. A disk or a member may be damaged. The condition BackupRestorable has the cause.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdbackupnotrestorable
  - alert: MainstayEtcdBackupOffsiteFailing
    expr: max by (name) (mainstay_condition{type="BackupCurrent",reason="OffsiteFailed"}) == 1
    for: 45m
    labels: {severity: warning}
    annotations:
      summary: The backups of etcd {{ "{{ $labels.name }}" }} cannot be uploaded to the off-site store.
      description: Only the control-plane nodes have the newest backups. The condition BackupCurrent has the cause.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdbackupoffsitefailing
  - alert: MainstayEtcdBackupHistoryShortened
    expr: max by (topology, node) (mainstay_etcd_backup_history_shortened) == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Node {{ "{{ $labels.node }}" }} has deleted backups of etcd {{ "{{ $labels.topology }}" }} for lack of space.
      description: It has fewer backups than spec.backup specifies. Free space there, or set the chart's value backup.hostPath to a directory on another disk.
      runbook_url: {{ $docs }}/alerts.md#mainstayetcdbackuphistoryshortened
- name: mainstay-endpoint
  rules:
  - alert: MainstayVirtualIPNotAnswering
    expr: max by (endpoint, address) (mainstay_endpoint_answering) == 0
    for: 15s
    labels: {severity: critical}
    annotations:
      summary: Virtual IP {{ "{{ $labels.address }}" }} is unreachable from all operator replicas.
      description: Clients of the API server cannot reach it either. The conditions HolderUnique and BackendsHealthy of ControlPlaneEndpoint {{ "{{ $labels.endpoint }}" }} show whether the holder or the API servers are at fault.
      runbook_url: {{ $docs }}/alerts.md#mainstayvirtualipnotanswering
  # Only the way from this one node is broken.
  - alert: MainstayVirtualIPNotAnsweringSomewhere
    expr: mainstay_endpoint_answering == 0 and on (endpoint, address) max by (endpoint, address) (mainstay_endpoint_answering) == 1
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: Virtual IP {{ "{{ $labels.address }}" }} is unreachable from the replica {{ "{{ $labels.instance }}" }}, but reachable from others.
      description: The likely cause is a switch that missed the gratuitous ARP, or a firewall between that node and the holder.
      runbook_url: {{ $docs }}/alerts.md#mainstayvirtualipnotansweringsomewhere
  - alert: MainstayClientPortUnreachable
    expr: max by (kind, name) (mainstay_condition{type="Available",status="False",reason="ClientPortUnreachable"}) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: A virtual IP of ControlPlaneEndpoint {{ "{{ $labels.name }}" }} does not answer on the port that clients use.
      description: Mainstay's own port answers, but spec.port does not. Usually a firewall on the holder drops it, or a Service has the address in externalIPs. The condition Available names the address.
      runbook_url: {{ $docs }}/alerts.md#mainstayclientportunreachable
  - alert: MainstayVirtualIPWithoutHolder
    expr: max by (endpoint, address) (mainstay_endpoint_holders) == 0
    for: 30s
    labels: {severity: critical}
    annotations:
      summary: No reporting node has the virtual IP {{ "{{ $labels.address }}" }}.
      description: Check status.nodes in kubectl get cpep {{ "{{ $labels.endpoint }}" }} -o yaml. If all nodes are Fault, no HAProxy responds. If all are Stopped, no keepalived is running.
      runbook_url: {{ $docs }}/alerts.md#mainstayvirtualipwithoutholder
  - alert: MainstayVirtualIPWithSeveralHolders
    expr: max by (endpoint, address) (mainstay_endpoint_holders) > 1
    for: 30s
    labels: {severity: critical}
    annotations:
      summary: Several nodes have the virtual IP {{ "{{ $labels.address }}" }}.
      description: They do not receive each other's VRRP advertisements, so connections go to one or the other. Check IP protocol 112 between the nodes of ControlPlaneEndpoint {{ "{{ $labels.endpoint }}" }}, in both directions.
      runbook_url: {{ $docs }}/alerts.md#mainstayvirtualipwithseveralholders
  # The metric of the alert above counts only nodes that report.
  - alert: MainstayVirtualIPOnSilentMachine
    expr: max by (kind, name) (mainstay_condition{type="HolderUnique",status="False",reason="SeveralHolders"}) == 1 unless on (name) label_replace(mainstay_endpoint_holders > 1, "name", "$1", "endpoint", "(.+)")
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: A second machine answers for a virtual IP of ControlPlaneEndpoint {{ "{{ $labels.name }}" }}.
      description: It reports nothing to Mainstay, and clients may reach it instead of the holder. The condition HolderUnique says what is known about it.
      runbook_url: {{ $docs }}/alerts.md#mainstayvirtualiponsilentmachine
  # A roll-out moves an address twice at most.
  # Four moves or more. increase() extrapolates, so three moves give a little more than 3.
  - alert: MainstayVirtualIPMovesOften
    expr: max by (endpoint, address) (increase(mainstay_endpoint_moves_total[15m])) > 3.5
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: Virtual IP {{ "{{ $labels.address }}" }} is flapping between nodes.
      description: Every move resets the connections of all clients. status.failover of ControlPlaneEndpoint {{ "{{ $labels.endpoint }}" }} has the cause of each. The usual cause is CPU starvation on a node.
      runbook_url: {{ $docs }}/alerts.md#mainstayvirtualipmovesoften
  - alert: MainstayNodePartialFailure
    expr: max by (endpoint, node, evidence) (mainstay_endpoint_partial_failure) == 1
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: Node {{ "{{ $labels.node }}" }} {{ "{{ $labels.evidence }}" }}.
      description: The node runs, but cannot serve the clients of ControlPlaneEndpoint {{ "{{ $labels.endpoint }}" }}. Check its firewall, link and MTU, and take no other node down.
      runbook_url: {{ $docs }}/alerts.md#mainstaynodepartialfailure
  - alert: MainstayLastAPIServer
    expr: max by (endpoint) (mainstay_endpoint_api_servers_up) == 1 and max by (endpoint) (mainstay_endpoint_api_servers_down) > 0
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: Only one API server is left behind ControlPlaneEndpoint {{ "{{ $labels.endpoint }}" }}.
      description: If it fails as well, clients get no answer. The condition BackendsHealthy names those that are down, and where to look.
      runbook_url: {{ $docs }}/alerts.md#mainstaylastapiserver
  - alert: MainstayAPIServerCertificateRefused
    expr: max by (kind, name) (mainstay_condition{type="BackendsHealthy",status="False",reason="CertificateRefused"}) == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: ControlPlaneEndpoint {{ "{{ $labels.name }}" }} avoids an API server whose certificate clients would refuse.
      description: The other API servers carry its clients. The condition BackendsHealthy names the node and the flaw.
      runbook_url: {{ $docs }}/alerts.md#mainstayapiservercertificaterefused
  # After several elections of etcd, the kubelet may delay a restart by minutes.
  - alert: MainstayComponentDown
    expr: max by (component, node) (mainstay_component_up) == 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The {{ "{{ $labels.component }}" }} on {{ "{{ $labels.node }}" }} is down.
      description: If it runs on no node, pods are no longer created or scheduled. Find its container on the node with crictl ps -a, and read its log. The condition ComponentsHealthy says where it still runs.
      runbook_url: {{ $docs }}/alerts.md#mainstaycomponentdown
  - alert: MainstayEndpointNotFaultTolerant
    expr: max by (kind, name, reason) (mainstay_condition{kind="ControlPlaneEndpoint",type="FaultTolerant",status="False",reason=~"NoNodeToSpare|PartialFailure"}) == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: ControlPlaneEndpoint {{ "{{ $labels.name }}" }} cannot tolerate the loss of one more node.
      description: A node is down or cannot take the address over. Take no other node down before it is back; the condition FaultTolerant has the details.
      runbook_url: {{ $docs }}/alerts.md#mainstayendpointnotfaulttolerant
  - alert: MainstayConnectionLimitNear
    expr: max by (kind, name) (mainstay_condition{type="FaultTolerant",status="False",reason="ConnectionLimit"}) == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: One HAProxy of ControlPlaneEndpoint {{ "{{ $labels.name }}" }} could hardly carry all connections.
      description: It has to in each rollout. Raise spec.loadBalancer.maxConnections; the condition FaultTolerant has the node and the limit.
      runbook_url: {{ $docs }}/alerts.md#mainstayconnectionlimitnear
  - alert: MainstayConnectionLimitReached
    expr: max by (kind, name) (mainstay_condition{type="Available",status="False",reason="ConnectionLimit"}) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: ControlPlaneEndpoint {{ "{{ $labels.name }}" }} has reached its connection limit.
      description: Only a reserve is left. Raise spec.loadBalancer.maxConnections; the condition Available has the node, the limit, and an address with a large share.
      runbook_url: {{ $docs }}/alerts.md#mainstayconnectionlimitreached
  - alert: MainstayServiceAccountKeysDiffer
    expr: max by (kind, name) (mainstay_condition{type="TokensAccepted",status="False"}) == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The API servers behind ControlPlaneEndpoint {{ "{{ $labels.name }}" }} do not accept the same service account tokens.
      description: Some requests of pods can fail with 401. The condition TokensAccepted names the node.
      runbook_url: {{ $docs }}/alerts.md#mainstayserviceaccountkeysdiffer
  - alert: MainstayColdStartUnsafe
    expr: max by (kind, name) (mainstay_condition{type="ColdStartSafe",status="False"}) == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The virtual IP of ControlPlaneEndpoint {{ "{{ $labels.name }}" }} may not return after a power loss of all nodes.
      description: A kubelet needs the virtual IP to start the pods that serve it. The condition ColdStartSafe names the nodes and the repair.
      runbook_url: {{ $docs }}/alerts.md#mainstaycoldstartunsafe
  - alert: MainstayAddressNotInCertificate
    expr: max by (kind, name, reason) (mainstay_condition{type="CertificateCoversEndpoint",status="False"}) == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The API servers do not list a virtual IP of ControlPlaneEndpoint {{ "{{ $labels.name }}" }} in their certificates.
      description: Clients that use this address refuse the connection. The condition CertificateCoversEndpoint has the commands that repair it.
      runbook_url: {{ $docs }}/alerts.md#mainstayaddressnotincertificate
  # A former leader goes on telling what it saw last, so the latest date is the newest.
  - alert: MainstayAPIServerCertificateExpiring
    expr: max by (node) (mainstay_endpoint_api_server_certificate_expiry_timestamp_seconds) - time() < 30 * 86400
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: The certificate of the API server on {{ "{{ $labels.node }}" }} expires in {{ "{{ $value | humanizeDuration }}" }}.
      description: Once it has expired, every client refuses this API server. Renew it (kubeadm certs renew all if kubeadm issued it) and restart the API server, one node at a time.
      runbook_url: {{ $docs }}/alerts.md#mainstayapiservercertificateexpiring
  - alert: MainstayConfigurationNotApplied
    expr: max by (kind, name, reason) (mainstay_condition{type="ConfigurationApplied",status="False"}) == 1
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: A node does not have the newest configuration of ControlPlaneEndpoint {{ "{{ $labels.name }}" }}.
      description: The rollout is blocked. The condition ConfigurationApplied names the node or the reason.
      runbook_url: {{ $docs }}/alerts.md#mainstayconfigurationnotapplied
- name: mainstay-pool
  rules:
  # The address of an endpoint always counts as free, because any number of Services may share it.
  - alert: MainstayPoolFull
    expr: max by (pool) (mainstay_pool_addresses{state="free"}) == 0 and max by (pool) (mainstay_pool_addresses{state="used"}) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: AddressPool {{ "{{ $labels.pool }}" }} has no free address.
      description: The next Service that needs an address of this pool stays pending. Add addresses to spec.addresses, or let Services share one.
      runbook_url: {{ $docs }}/alerts.md#mainstaypoolfull
  # With the policy Local, the address of a new Service has no holder until its first pod is ready.
  - alert: MainstayPoolAddressWithoutHolder
    expr: max by (pool, address) (mainstay_pool_address_holders) == 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: No reporting node has the address {{ "{{ $labels.address }}" }} of AddressPool {{ "{{ $labels.pool }}" }}.
      description: Its Services do not answer there. With externalTrafficPolicy Local, this includes a Service without a ready pod on a node of the pool. The Service's condition mainstay.dev/AddressHeld has the cause.
      runbook_url: {{ $docs }}/alerts.md#mainstaypooladdresswithoutholder
  - alert: MainstayPoolAddressWithSeveralHolders
    expr: max by (pool, address) (mainstay_pool_address_holders) > 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: Several nodes have the address {{ "{{ $labels.address }}" }} of AddressPool {{ "{{ $labels.pool }}" }}.
      description: They do not receive each other's VRRP advertisements, so connections go to one or the other. Check IP protocol 112 between the nodes of the pool, in both directions.
      runbook_url: {{ $docs }}/alerts.md#mainstaypooladdresswithseveralholders
- name: mainstay-operator
  rules:
  - alert: MainstayAPIUnreachable
    expr: mainstay_api_reachable == 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The replica {{ "{{ $labels.instance }}" }} has no session with any API server.
      description: It keeps monitoring, but cannot update the status. If only this replica is affected, check the network path from its node to port 6443. If all are, check the API servers.
      runbook_url: {{ $docs }}/alerts.md#mainstayapiunreachable
  # The leader renews the time stamp each minute. A replica may have an old copy, so the newest counts.
  - alert: MainstayStatusStale
    expr: time() - max by (kind, name) (mainstay_status_timestamp_seconds) > 180
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: The status of the {{ "{{ $labels.kind }}" }} {{ "{{ $labels.name }}" }} is older than three minutes.
      description: Its conditions may be wrong. The operator has no leader, or the API server refuses the writes. curl -s 127.0.0.1:{{ $port }} on a control-plane node shows the current state.
      runbook_url: {{ $docs }}/alerts.md#mainstaystatusstale
  - alert: MainstayResourceStalled
    expr: max by (kind, name, reason) (mainstay_condition{type="Stalled",status="True"}) == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The {{ "{{ $labels.kind }}" }} {{ "{{ $labels.name }}" }} needs manual intervention ({{ "{{ $labels.reason }}" }}).
      description: The operator cannot repair this by itself. The condition Stalled says what to change.
      runbook_url: {{ $docs }}/alerts.md#mainstayresourcestalled
  # Other alerts report the excluded reasons. KeysChanged stays for as long as the backups do, and cannot be repaired.
  - alert: MainstayWarning
    expr: max by (kind, name, reason) (mainstay_warning{reason!~"HistoryShortened|KeysChanged|MemberBlocksJoin|ReconcileFailed|SlowMember"}) == 1
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: The {{ "{{ $labels.kind }}" }} {{ "{{ $labels.name }}" }} has a warning ({{ "{{ $labels.reason }}" }}).
      description: A safeguard may not work when it is needed. status.warnings names the cause and the remedy.
      runbook_url: {{ $docs }}/alerts.md#mainstaywarning
  - alert: MainstayResourcePaused
    expr: max by (kind, name, reason) (mainstay_condition{type="Paused",status="True"}) == 1
    for: 720m
    labels: {severity: warning}
    annotations:
      summary: The {{ "{{ $labels.kind }}" }} {{ "{{ $labels.name }}" }} has been paused for twelve hours.
      description: Its changes are not rolled out, and nothing is repaired. Set spec.paused to false when the work is done.
      runbook_url: {{ $docs }}/alerts.md#mainstayresourcepaused
  # The PodMonitor of the chart gives the job this name.
  - alert: MainstayReplicaSilent
    expr: up{job="{{ .Release.Namespace }}/mainstay-operator"} == 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The operator's replica {{ "{{ $labels.instance }}" }} cannot be scraped.
      description: The other replicas keep running. Check the pod on that node, and whether port {{ $port }} is open between the nodes.
      runbook_url: {{ $docs }}/alerts.md#mainstayreplicasilent
  - alert: MainstayReconcileErrors
    expr: sum by (controller) (increase(operator_sdk_controllers_execution_reconcile_failure_total[15m])) > 10
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Reconciliations of {{ "{{ $labels.controller }}" }} fail repeatedly.
      description: The API server refuses requests, or the operator has a defect. The condition Ready and the leader's log have the error.
      runbook_url: {{ $docs }}/alerts.md#mainstayreconcileerrors
  # Without this, rules over metrics that nobody collects would look like a healthy cluster.
  - alert: MainstayNotObserved
    expr: absent(mainstay_api_reachable)
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: No metrics of Mainstay are collected.
      description: The operator does not run, or Prometheus does not scrape its port {{ $port }} with the token of the Secret mainstay-status-token.
      runbook_url: {{ $docs }}/alerts.md#mainstaynotobserved
{{- end }}
