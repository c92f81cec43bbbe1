# The account of kube-vip, for resources with provider: KubeVip. It may read and write Leases of this
# namespace and nothing else: one for each network, whose names depend on the resources. An address with
# deletionPolicy Orphan outlives the chart, and kube-vip needs these objects to keep it.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mainstay-kube-vip
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.keptMetadata" . | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mainstay-kube-vip
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.keptMetadata" . | nindent 2 }}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mainstay-kube-vip
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.keptMetadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mainstay-kube-vip
subjects:
- kind: ServiceAccount
  name: mainstay-kube-vip
  namespace: {{ .Release.Namespace }}
