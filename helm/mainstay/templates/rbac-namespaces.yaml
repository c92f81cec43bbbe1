# The release's namespace: the data plane lives here and nowhere else.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mainstay
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.metadata" . | nindent 2 }}
rules:
# The twins and the vip pods of each endpoint. Delete: only for deletionPolicy Delete.
- apiGroups: [apps]
  resources: [daemonsets]
  verbs: [get, list, watch, create, patch, delete]
# Rendered configurations. Delete: immutable ones that no pod and no template names any more.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, patch, delete]
# Patch: the annotation that makes the kubelet hand over a changed ConfigMap at once. Delete: the
# pods are OnDelete, replaced one after the other when it is safe.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, patch, delete]
# The dry run before a rollout deletes a pod, and the pods of backups and of the drain guard. Whoever may create
# DaemonSets here gains nothing by it.
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
{{- if .Values.maintenance.enabled }}
# The drain guard's budgets, one for each control-plane node.
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, create, delete]
{{- end }}
# The token that reading a status takes. A name cannot limit create.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [mainstay-status-token]
  verbs: [get, list, watch, patch]
# Its digests, which the agents mount. A kubelet may read every Secret that its pods mount.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [mainstay-status-digests]
  verbs: [get, patch]
{{- if and .Values.backup.enabled .Values.backup.secrets }}
# Whether a restore has rolled back the Secret of an off-site store. The backup pods mount it anyway.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: {{ toJson .Values.backup.secrets }}
  verbs: [get]
{{- end }}
# Why the API server refuses a pod (Pod Security, quota): only the Events of its DaemonSet tell.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
# Leader election. A name cannot limit create: the object is not there yet.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [mainstay]
  verbs: [get, patch]
# The Leases of kube-vip, one for each network: a planned switchover names the next holder there. They are deleted with
# the resource, and when it changes its provider.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, update, delete]
---
# Namespace default: where the API server announces itself.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mainstay-apiserver
  namespace: default
  {{- include "mainstay.metadata" . | nindent 2 }}
rules:
# The API servers' port, and which of them are there: EndpointSlice "kubernetes".
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
{{- if .Values.kubernetesService.enabled }}
# spec.kubernetesService: where the Service leads. The names also limit create, because the operator
# creates by server-side apply.
- apiGroups: [""]
  resources: [endpoints]
  resourceNames: [kubernetes]
  verbs: [get, create, patch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  resourceNames: [kubernetes]
  verbs: [get, create, patch]
# Keeps the virtual IP in the Service while an API server may still empty the slice above.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  resourceNames: [kubernetes-mainstay]
  verbs: [create, patch, delete]
{{- end }}
# Before Kubernetes 1.33 the range of the Services is not known; this one's address is refused at least.
# It also has the API servers' port, for a time in which the slice has none.
- apiGroups: [""]
  resources: [services]
  resourceNames: [kubernetes]
  verbs: [get]
# Events about cluster-scoped objects are kept in this namespace.
- apiGroups: [""]
  resources: [events]
  verbs: [create]
---
# Namespace kube-system: what kubeadm and kube-vip say of the cluster's endpoint, by name and read only.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mainstay-endpoint
  namespace: kube-system
  {{- include "mainstay.metadata" . | nindent 2 }}
rules:
# Which server nodes and pods are told to use: the condition ClusterUsesEndpoint.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [kubeadm-config, kube-proxy]
  verbs: [get]
# Whether a kube-vip has the address, which is then not taken from it.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [plndr-cp-lock]
  verbs: [get]
{{- if .Values.backup.enabled }}
# The image of etcd's static pod, whose programs take the backup. Its name depends on the node.
- apiGroups: [""]
  resources: [pods]
  verbs: [get]
{{- end }}
---
# Namespace kube-public: the server that new nodes are told of.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mainstay-endpoint
  namespace: kube-public
  {{- include "mainstay.metadata" . | nindent 2 }}
rules:
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [cluster-info]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mainstay
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mainstay
subjects:
- kind: ServiceAccount
  name: mainstay
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mainstay-apiserver
  namespace: default
  {{- include "mainstay.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mainstay-apiserver
subjects:
- kind: ServiceAccount
  name: mainstay
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mainstay-endpoint
  namespace: kube-system
  {{- include "mainstay.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mainstay-endpoint
subjects:
- kind: ServiceAccount
  name: mainstay
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mainstay-endpoint
  namespace: kube-public
  {{- include "mainstay.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mainstay-endpoint
subjects:
- kind: ServiceAccount
  name: mainstay
  namespace: {{ .Release.Namespace }}
