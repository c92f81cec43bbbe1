{{/*
The sidecar that keeps the operator's recovery steps on the node's disk, and its volumes. It is not
the sidecar for the certificates, so that nothing it copies can be a key.
*/}}
{{- define "mainstay.recoveryFile.sidecar" -}}
- name: recovery-file
  image: {{ include "mainstay.image" (list . .Values.dataplane.image) }}
  imagePullPolicy: {{ .Values.dataplane.image.pullPolicy }}
  restartPolicy: Always
  command: [/bin/sh, -c]
  args:
  - |
    {{- .Files.Get "files/keep-recovery-file.sh" | nindent 4 }}
  env:
  - {name: FROM, value: /state/recovery.txt}
  - {name: TO, value: /host/mainstay}
  - {name: USR, value: /host/usr}
  - {name: SCRIPT, value: /app/backup/restore}
  {{- $backup := .Values.backup }}
  {{- if and $backup.enabled $backup.hostPath (ne (toString $backup.hostPath) "/var/lib/mainstay/etcd") }}
  - {name: BACKUPS, value: {{ $backup.hostPath | replace "$" "$$" | quote }}}
  {{- end }}
  - {name: REPORT, value: /report/problem}
  - {name: INTERVAL, value: "10"}
  # Root runs the commands in the file, so its folder is root's alone. The owner needs no capability.
  securityContext:
    runAsNonRoot: false
    runAsUser: 0
    runAsGroup: 0
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop: [ALL]
  resources:
    requests: {cpu: 5m, memory: 8Mi}
    limits: {memory: 32Mi}
  volumeMounts:
  - {name: state, mountPath: /state, readOnly: true}
  - {name: host-recovery, mountPath: /host/mainstay}
  - {name: host-usr, mountPath: /host/usr, readOnly: true}
  - {name: recovery-report, mountPath: /report}
{{- end }}

{{- define "mainstay.recoveryFile.volume" -}}
- name: host-recovery
  hostPath: {path: /var/lib/mainstay, type: DirectoryOrCreate}
# To see whether the node has kubectl. It has no type, so no check of the kubelet can keep the pod from starting.
- name: host-usr
  hostPath: {path: /usr}
# In memory, so that a full disk can be reported.
- name: recovery-report
  emptyDir: {medium: Memory, sizeLimit: 1Mi}
{{- end }}
