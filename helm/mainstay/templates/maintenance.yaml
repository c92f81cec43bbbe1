{{- if .Values.maintenance.enabled }}
# It owns the drain guard's budgets, and they own its pods. So Kubernetes frees all drains when the chart
# is removed, rolled back, or upgraded with this value off. The operator's DaemonSet would outlive the last two.
apiVersion: v1
kind: ConfigMap
metadata:
  name: mainstay-maintenance
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.metadata" . | nindent 2 }}
data:
  purpose: Owns the PodDisruptionBudgets of the drain guard. Deleting it lets all drains through.
{{- end }}
