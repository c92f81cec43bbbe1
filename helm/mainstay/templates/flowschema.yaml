# Kubernetes gives the priority of leader election only to accounts of kube-system. Without it, slow requests of
# any workload could delay a renewal until the operator loses its lead, or kube-vip its address.
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  # The object outlives the chart, and must not be in the way of a later installation in another namespace.
  name: {{ printf "mainstay-leases-%s" .Release.Namespace | trimSuffix "-" }}
  {{- include "mainstay.keptMetadata" . | nindent 2 }}
spec:
  priorityLevelConfiguration:
    name: leader-election
  # The same as Kubernetes' own workload-leader-election.
  matchingPrecedence: 200
  distinguisherMethod:
    type: ByUser
  rules:
  - subjects:
    {{- range list "mainstay" "mainstay-kube-vip" }}
    - kind: ServiceAccount
      serviceAccount: {name: {{ . }}, namespace: {{ $.Release.Namespace | quote }}}
    {{- end }}
    resourceRules:
    - apiGroups: [coordination.k8s.io]
      resources: [leases]
      namespaces: [{{ .Release.Namespace | quote }}]
      verbs: ["*"]
