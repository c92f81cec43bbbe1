{{- if .Values.monitors.enabled }}
{{- $root := . }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: mainstay-operator
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.metadataWith" (dict "root" . "labels" .Values.monitors.labels) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "mainstay.selector" . | nindent 6 }}
  podMetricsEndpoints:
  - port: http
    path: /metrics
    {{- include "mainstay.scrape" . | nindent 4 }}
    relabelings:
    # Otherwise it would replace the label with the name of the ControlPlaneEndpoint.
    - {action: labeldrop, regex: endpoint}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: mainstay-dataplane
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.metadataWith" (dict "root" . "labels" .Values.monitors.labels) | nindent 2 }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: mainstay
      mainstay.dev/component: vip
  # The resource, and the node whose load balancers these are.
  podTargetLabels: [mainstay.dev/endpoint]
  podMetricsEndpoints:
  {{- range $path := list "/metrics" "/metrics/lb-a" "/metrics/lb-b" }}
  - port: status
    path: {{ $path }}
    {{- include "mainstay.scrape" $root | nindent 4 }}
    relabelings:
    - {sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: node}
    # Both load balancers have metrics of the same names.
    - {targetLabel: page, replacement: {{ base $path }}}
  {{- end }}
{{- end }}
