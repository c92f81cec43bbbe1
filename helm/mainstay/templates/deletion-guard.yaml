{{- $on := .Values.deletionGuard.enabled }}
{{- $namespace := .Release.Namespace | default "default" }}
{{- /* Helm refuses to install over an object that another release has left, so each has its own name. */}}
{{- $name := printf "mainstay-deletion-guard.%s.%s" $namespace .Release.Name }}
{{- $metadata := dict "root" . "labels" (dict "mainstay.dev/component" "deletion-guard") }}
{{- if $on }}
{{- $_ := set $metadata "annotations" (dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false") }}
{{- end }}
# The virtual IPs outlive the chart, but not its namespace. So this policy outlives the chart too. When it is turned
# off, it matches nothing: helm rollback fails at a kept object that the present revision lacks.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "mainstay.metadataWith" $metadata | nindent 2 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ quote $namespace }}}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [DELETE]
      resources: [namespaces, serviceaccounts]
  matchConditions:
  - name: is-guarded
    expression: {{ $on | default false | ternary "request.resource.resource == 'namespaces' || oldObject.metadata.name == 'mainstay-health-check'" "false" | quote }}
  variables:
  - name: isNamespace
    expression: request.resource.resource == 'namespaces'
  - name: metadata
    expression: "variables.isNamespace ? dyn(oldObject.metadata) : dyn(namespaceObject.metadata)"
  # A deletion that has begun must be able to end.
  - name: allowed
    expression: >-
      has(variables.metadata.deletionTimestamp)
      || variables.metadata.?annotations[?'mainstay.dev/allow-deletion'].orValue('') == 'true'
  validations:
  - expression: "!variables.isNamespace || variables.allowed"
    reason: Forbidden
    message: >-
      Deleting namespace {{ $namespace }} removes Mainstay's virtual IPs and the addresses of its Services, which also
      run after helm uninstall. Nodes and clients that use a virtual IP would lose the API. If none does, allow it with:
      kubectl annotate --overwrite namespace {{ $namespace }} mainstay.dev/allow-deletion=true
  - expression: variables.isNamespace || variables.allowed
    reason: Forbidden
    message: >-
      Mainstay's load balancers check the API servers with this account, also after helm uninstall. If they are gone,
      allow its deletion with: kubectl annotate --overwrite namespace {{ $namespace }} mainstay.dev/allow-deletion=true
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  {{- include "mainstay.metadataWith" $metadata | nindent 2 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
