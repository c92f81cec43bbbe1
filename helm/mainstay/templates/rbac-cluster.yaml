# All that the operator may do outside two namespaces. It writes only status, finalizers and Events here.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mainstay
  {{- include "mainstay.metadata" . | nindent 2 }}
rules:
# What people asked for. The operator never touches spec, labels, annotations.
- apiGroups: [mainstay.dev]
  resources: [controlplaneendpoints, etcdtopologies]
  verbs: [get, list, watch]
# The finalizer of deletionPolicy Delete, which is metadata of the object itself.
- apiGroups: [mainstay.dev]
  resources: [controlplaneendpoints]
  verbs: [patch]
# Server-side apply of what was observed.
- apiGroups: [mainstay.dev]
  resources: [controlplaneendpoints/status, etcdtopologies/status]
  verbs: [patch]
# Who may hold a virtual IP, with which addresses and labels; never written, not even a taint.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
# Whether the definitions of its own resources are older than the operator.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [controlplaneendpoints.mainstay.dev, etcdtopologies.mainstay.dev]
  verbs: [get]
# A virtual IP in the service range would be answered by kube-proxy; it is refused.
- apiGroups: [networking.k8s.io]
  resources: [servicecidrs]
  verbs: [list]
# A pool's status also says that pools are turned off.
- apiGroups: [mainstay.dev]
  resources: [addresspools]
  verbs: [list]
- apiGroups: [mainstay.dev]
  resources: [addresspools/status]
  verbs: [patch]
{{- if .Values.addressPools.enabled }}
# Patch: the finalizer that keeps a pool while Services have its addresses.
- apiGroups: [mainstay.dev]
  resources: [addresspools]
  verbs: [get, watch, patch]
# Which Services ask for an address, and their ports. Their spec and metadata are never written.
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch]
# The address of a Service, and its conditions. kube-proxy forwards what is written here.
- apiGroups: [""]
  resources: [services/status]
  verbs: [patch]
# Which nodes have the pods of a Service with the policy Local. Pools also work without this right.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
# The Events of a Service are kept in its namespace.
- apiGroups: [""]
  resources: [events]
  verbs: [create]
# Whether the definition is older than the operator.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [addresspools.mainstay.dev]
  verbs: [get]
# A Service gets the address of an endpoint only while this policy protects the control plane's ports.
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]
  resourceNames: [mainstay-reserved-ports]
  verbs: [get]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: mainstay
  {{- include "mainstay.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: mainstay
subjects:
- kind: ServiceAccount
  name: mainstay
  namespace: {{ .Release.Namespace }}
---
# For people: whoever has the cluster-wide role view may read the resources. Only administrators may
# change them, because an address can take the API away from everybody.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mainstay-view
  {{- include "mainstay.metadataWith" (dict "root" . "labels" (dict "rbac.authorization.k8s.io/aggregate-to-view" "true")) | nindent 2 }}
rules:
- apiGroups: [mainstay.dev]
  resources: [controlplaneendpoints, etcdtopologies, addresspools]
  verbs: [get, list, watch]
