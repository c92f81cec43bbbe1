{{- if .Values.dashboards.enabled }}
{{- range $path, $file := .Files.Glob "files/dashboards/*.json" }}
---
# Grafana's sidecar loads ConfigMaps with its label.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ base $path | trimSuffix ".json" }}-dashboard
  namespace: {{ $.Release.Namespace }}
  {{- include "mainstay.metadataWith" (dict "root" $ "labels" $.Values.dashboards.labels) | nindent 2 }}
data:
  {{ base $path }}: |
    {{- $file | toString | nindent 4 }}
{{- end }}
{{- end }}
