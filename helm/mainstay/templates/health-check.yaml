# The account of HAProxy's health checks, for API servers without anonymous access. No role is bound to it: every
# known user may read /readyz. An address with deletionPolicy Orphan outlives the chart, and so do these objects.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mainstay-health-check
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.keptMetadata" . | nindent 2 }}
automountServiceAccountToken: false
---
# Kubernetes fills in a token that does not expire, so it also works after a long outage of the API. The account must
# not list this Secret: Kubernetes would take it for one of its own, and delete it after a time without use.
apiVersion: v1
kind: Secret
metadata:
  name: mainstay-health-check
  namespace: {{ .Release.Namespace }}
  {{- $annotations := dict "kubernetes.io/service-account.name" "mainstay-health-check" "helm.sh/resource-policy" "keep" }}
  {{- include "mainstay.metadataWith" (dict "root" . "annotations" $annotations) | nindent 2 }}
type: kubernetes.io/service-account-token
