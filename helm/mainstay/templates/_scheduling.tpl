{{/* Takes the values of the operator. Its pods stay on the control-plane nodes, unless the values choose
the nodes themselves. A selector for the system or the architecture alone would also match all workers. */}}
{{- define "mainstay.affinity" -}}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" -}}
{{- $affinity := deepCopy (.affinity | default dict) -}}
{{- $nodes := $affinity.nodeAffinity | default dict -}}
{{- $selector := omit (.nodeSelector | default dict) "kubernetes.io/os" "kubernetes.io/arch" -}}
{{- if not (or $selector (get $nodes $required) (get ($affinity.podAffinity | default dict) $required)) -}}
{{- /* A node selector would ask for one value: kubeadm sets none, k3s and RKE2 "true". */ -}}
{{- $label := dict "key" "node-role.kubernetes.io/control-plane" "operator" "Exists" -}}
{{- $terms := dict "nodeSelectorTerms" (list (dict "matchExpressions" (list $label))) -}}
{{- $_ := set $affinity "nodeAffinity" (set $nodes $required $terms) -}}
{{- end -}}
{{- toYaml $affinity -}}
{{- end }}

{{/* Takes the values of the operator. Their tolerations come first, because Kubernetes takes
tolerationSeconds from the first one that matches. */}}
{{- define "mainstay.tolerations" -}}
{{- with .tolerations }}
{{ toYaml . }}
{{- end }}
{{- /* After helm upgrade --reuse-values the value may be missing. */}}
{{- if ne (toString .tolerateAllTaints) "false" }}
- operator: Exists
{{- else }}
- {key: node-role.kubernetes.io/control-plane, operator: Exists}
# What k3s and RKE2 recommend for servers that run no other workload.
- {key: node-role.kubernetes.io/etcd, operator: Exists}
- {key: CriticalAddonsOnly, operator: Exists}
# With every effect: the pods use the node's network and need no pod network to start.
- {key: node.kubernetes.io/not-ready, operator: Exists}
{{- end }}
{{- end }}
