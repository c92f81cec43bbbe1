{{- if (.Values.deletionGuard).enabled }}
{{- $namespace := .Release.Namespace }}
{{- /* Helm refuses to install over an object that another release has left, so each has its own name. */}}
{{- $name := printf "mainstay-deletion-guard.%s.%s" $namespace .Release.Name }}
{{- $kept := dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" }}
{{- $metadata := dict "root" . "labels" (dict "mainstay.dev/component" "deletion-guard") "annotations" $kept }}
# The virtual IPs outlive the chart, but not its namespace. So this policy outlives the chart too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "mainstay.metadataWith" $metadata | nindent 2 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [DELETE]
      resources: [namespaces]
      resourceNames: [{{ quote $namespace }}]
  validations:
  # A deletion that has begun must be able to end.
  - expression: >-
      has(oldObject.metadata.deletionTimestamp)
      || oldObject.metadata.?annotations[?'mainstay.dev/allow-deletion'].orValue('') == 'true'
    reason: Forbidden
    message: >-
      Deleting namespace {{ $namespace }} removes Mainstay's virtual IPs and the addresses of its Services, which also
      run after helm uninstall. Nodes and clients that use a virtual IP would lose the API. If none does, allow it with:
      kubectl annotate --overwrite namespace {{ $namespace }} mainstay.dev/allow-deletion=true
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  {{- include "mainstay.metadataWith" $metadata | nindent 2 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
