{{/*
What the operator may do for backups, as JSON.
The kubelet would replace $(NODE_NAME) in it by the node of the operator, so each dollar is doubled.
*/}}
{{- define "mainstay.backup" -}}
{{- $backup := .Values.backup -}}
{{- $files := .Values.etcd.certificates -}}
{{- $settings := dict
  "image" (include "mainstay.image" (list . .Values.operator.image))
  "etcdImage" ($backup.image | default "")
  "hostPath" ($backup.hostPath | default "/var/lib/mainstay/etcd")
  "secrets" ($backup.secrets | default list)
  "keys" (ne (toString $backup.keys) "false")
  "etcdSecrets" .Values.etcd.secrets
  "certificates" (dict "hostPath" $files.hostPath "ca" $files.ca "certificate" $files.certificate "key" $files.key
    "anyOwner" (ne (toString $files.anyOwner) "false")) -}}
{{- with .Values.seLinuxType }}{{ $_ := set $settings "seLinuxType" . }}{{ end -}}
{{- $settings | toJson | replace "$" "$$" -}}
{{- end }}
