{{- $operator := .Values.operator }}
{{- $certificates := .Values.etcd.certificates }}
{{- /* After helm upgrade --reuse-values newer values are missing, so only "false" turns them off. */}}
{{- $anyOwner := ne (toString $certificates.anyOwner) "false" }}
{{- $recoveryFile := ne (toString .Values.etcd.recoveryFile) "false" }}
{{- $also := dict }}
{{- if and (ne (toString $certificates.search) "false") (eq $certificates.hostPath "/etc/kubernetes/pki/etcd") }}
{{- $also = dict "k3s" "/var/lib/rancher/k3s/server/tls/etcd" "rke2" "/var/lib/rancher/rke2/server/tls/etcd" }}
{{- end }}
{{- $pullSecrets := include "mainstay.pullSecrets" . | fromJsonArray }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: mainstay-operator
  namespace: {{ .Release.Namespace }}
  {{- include "mainstay.metadataWith" (dict "root" . "labels" (dict "mainstay.dev/component" "operator")) | nindent 2 }}
spec:
  revisionHistoryLimit: 3
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      # The pod of a node that is down counts as unavailable until the node is back. With 1, the
      # operator could not be upgraded meanwhile.
      maxUnavailable: 2
  selector:
    matchLabels: {{- include "mainstay.selector" . | nindent 6 }}
  template:
    metadata:
      # Not the chart's version: an upgrade that changes nothing here must not roll the pods.
      labels: {{- include "mainstay.merged" (list $operator.podLabels (include "mainstay.selector" . | fromYaml)) | nindent 8 }}
      annotations: {{- include "mainstay.merged" (list (dict "kubectl.kubernetes.io/default-container" "operator") $operator.podAnnotations) | nindent 8 }}
    spec:
      serviceAccountName: mainstay
      automountServiceAccountToken: false
      enableServiceLinks: false
      priorityClassName: {{ $operator.priorityClassName }}
      # SIGTERM stops the reconcilers and releases the Lease; that takes about a second.
      terminationGracePeriodSeconds: 15
      # The nodes' network: the probes then see a virtual IP as a client of the same subnet does, etcd
      # is on it, and /status answers on the node when the pod network does not.
      hostNetwork: true
      dnsPolicy: Default
      {{- with $pullSecrets }}
      imagePullSecrets:
      {{- range . }}
      - name: {{ . | quote }}
      {{- end }}
      {{- end }}
      {{- with $operator.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with include "mainstay.affinity" $operator | fromYaml }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      tolerations: {{- include "mainstay.tolerations" $operator | trim | nindent 6 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10098
        runAsGroup: 10098
        seccompProfile:
          type: RuntimeDefault
        {{- if and $certificates.enabled .Values.seLinuxType }}
        seLinuxOptions:
          type: {{ .Values.seLinuxType | quote }}
        {{- end }}
      {{- if $certificates.enabled }}
      initContainers:
      # restartPolicy Always makes it a sidecar that has begun before the operator starts.
      - name: etcd-certificates
        image: {{ include "mainstay.image" (list . .Values.dataplane.image) }}
        imagePullPolicy: {{ .Values.dataplane.image.pullPolicy }}
        restartPolicy: Always
        command: [/bin/sh, -c]
        args:
        - |
          {{- .Files.Get "files/copy-etcd-certificates.sh" | nindent 10 }}
        env:
        # First, so that the kubelet puts it into the names of the files.
        - name: NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - {name: FROM, value: /host{{ $certificates.hostPath }}}
        {{- with $also }}
        - {name: ALSO, value: /host{{ .k3s }} /host{{ .rke2 }}}
        {{- end }}
        - {name: TO, value: /run/mainstay/etcd}
        - {name: INTERVAL, value: "30"}
        - {name: CA, value: {{ $certificates.ca | quote }}}
        - {name: CERTIFICATE, value: {{ $certificates.certificate | quote }}}
        - {name: KEY, value: {{ $certificates.key | quote }}}
        # The group is the operator's, so that it may read the copies, mode 0440.
        securityContext:
          runAsNonRoot: false
          runAsUser: 0
          runAsGroup: 10098
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
            {{- if $anyOwner }}
            # For files of another user than root. The host's folders are mounted read-only. Not
            # DAC_READ_SEARCH: it opens files outside the mounts too, through open_by_handle_at.
            add: [DAC_OVERRIDE]
            {{- end }}
        resources:
          requests: {cpu: 5m, memory: 8Mi}
          limits: {memory: 32Mi}
        volumeMounts:
        - {name: host-etcd, mountPath: /host{{ $certificates.hostPath }}, readOnly: true}
        {{- range $name, $path := $also }}
        - {name: host-{{ $name }}, mountPath: /host{{ $path }}, readOnly: true}
        {{- end }}
        - {name: etcd, mountPath: /run/mainstay/etcd}
      {{- if $recoveryFile }}
      {{- include "mainstay.recoveryFile.sidecar" . | nindent 6 }}
      {{- end }}
      {{- end }}
      containers:
      - name: operator
        image: {{ include "mainstay.image" (list . $operator.image) }}
        imagePullPolicy: {{ $operator.image.pullPolicy }}
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - name: HOST_IP
          valueFrom: {fieldRef: {fieldPath: status.hostIP}}
        - name: HOST_IPS
          valueFrom: {fieldRef: {fieldPath: status.hostIPs}}
        - {name: MAINSTAY_DATAPLANE_IMAGE, value: {{ include "mainstay.image" (list . .Values.dataplane.image) | quote }}}
        - {name: MAINSTAY_KUBE_VIP_IMAGE, value: {{ include "mainstay.imageName" (list . .Values.kubeVip.image) | quote }}}
        {{- with .Values.dataplane.image.allowedRepositories }}
        - {name: MAINSTAY_DATAPLANE_REPOSITORIES, value: {{ join "," . | quote }}}
        {{- end }}
        {{- with $pullSecrets }}
        - {name: MAINSTAY_IMAGE_PULL_SECRETS, value: {{ join "," . | quote }}}
        {{- end }}
        {{- with .Values.seLinuxType }}
        - {name: MAINSTAY_SELINUX_TYPE, value: {{ . | quote }}}
        {{- end }}
        - {name: MAINSTAY_HTTP_PORT, value: {{ $operator.port | quote }}}
        {{- with $operator.apiServerPort }}
        - {name: MAINSTAY_API_PORT, value: {{ . | quote }}}
        {{- end }}
        - {name: MAINSTAY_STATE_DIR, value: /var/lib/mainstay}
        - {name: MAINSTAY_ETCD_CERT_DIR, value: /run/mainstay/etcd}
        - {name: MAINSTAY_ETCD_SECRETS_DIR, value: /run/mainstay/etcd-secrets}
        {{- if .Values.backup.enabled }}
        - {name: MAINSTAY_BACKUP, value: {{ include "mainstay.backup" . | quote }}}
        {{- end }}
        {{- if .Values.maintenance.enabled }}
        - {name: MAINSTAY_MAINTENANCE, value: "true"}
        {{- end }}
        {{- if .Values.addressPools.enabled }}
        - {name: MAINSTAY_ADDRESS_POOLS, value: {{ if .Values.addressPools.servicesWithoutClass }}all{{ else }}class{{ end }}}
        {{- end }}
        - {name: MAINSTAY_LOG_LEVEL, value: {{ $operator.logLevel }}}
        # glibc's default is eight arenas per core, and their slack counts as RSS. Few threads of a JVM
        # allocate there at the same time.
        - {name: MALLOC_ARENA_MAX, value: "1"}
        ports:
        - {name: http, containerPort: {{ $operator.port }}}
        # The reconcilers come and go with the Lease and the API; none of that is a reason to restart.
        # The replica reserves connections for 127.0.0.1, so no other machine can make a probe fail.
        livenessProbe:
          httpGet: {host: 127.0.0.1, path: /healthz, port: http}
          periodSeconds: 10
          timeoutSeconds: 3
        readinessProbe:
          httpGet: {host: 127.0.0.1, path: /readyz, port: http}
          periodSeconds: 5
          timeoutSeconds: 3
        startupProbe:
          httpGet: {host: 127.0.0.1, path: /healthz, port: http}
          periodSeconds: 1
          timeoutSeconds: 1
          failureThreshold: 60
        resources: {{- toYaml $operator.resources | nindent 10 }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        volumeMounts:
        - {name: api-access, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
        - {name: state, mountPath: /var/lib/mainstay}
        - {name: tmp, mountPath: /tmp}
        - {name: etcd, mountPath: /run/mainstay/etcd, readOnly: true}
        {{- if and $certificates.enabled $recoveryFile }}
        - {name: recovery-report, mountPath: /run/mainstay/recovery, readOnly: true}
        {{- end }}
        {{- range $i, $name := .Values.etcd.secrets }}
        - {name: etcd-secret-{{ $i }}, mountPath: /run/mainstay/etcd-secrets/{{ $name }}, readOnly: true}
        {{- end }}
      volumes:
      # What the kubelet would mount by itself, but into this container alone.
      - name: api-access
        projected:
          defaultMode: 0444
          sources:
          - serviceAccountToken: {path: token, expirationSeconds: 3607}
          - configMap:
              name: kube-root-ca.crt
              items: [{key: ca.crt, path: ca.crt}]
          - downwardAPI:
              items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]
      # The last topology: outlives a crash of the container and a reboot of the node.
      - name: state
        emptyDir: {sizeLimit: 16Mi}
      - name: tmp
        emptyDir: {sizeLimit: 16Mi}
      # In memory: a key must not reach a disk a second time.
      - name: etcd
        emptyDir: {medium: Memory, sizeLimit: 1Mi}
      {{- range $i, $name := .Values.etcd.secrets }}
      # Mounted, not read through the API: it is there after a restart without API server, follows its
      # rotation, and needs no right to read Secrets. Optional: the pod starts before the Secret is made.
      - name: etcd-secret-{{ $i }}
        secret: {secretName: {{ $name | quote }}, optional: true, defaultMode: 0444}
      {{- end }}
      {{- if $certificates.enabled }}
      # The folder, not the three files: a file mount keeps showing the old file after a rename. Not
      # "Directory": where etcd runs elsewhere the pod must start all the same.
      - name: host-etcd
        hostPath: {path: {{ $certificates.hostPath }}, type: DirectoryOrCreate}
      {{- range $name, $path := $also }}
      # Below /var/lib, which can be written also on hosts with a read-only root.
      - name: host-{{ $name }}
        hostPath: {path: {{ $path }}, type: DirectoryOrCreate}
      {{- end }}
      {{- if $recoveryFile }}
      {{- include "mainstay.recoveryFile.volume" . | nindent 6 }}
      {{- end }}
      {{- end }}
