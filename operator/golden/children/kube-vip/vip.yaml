---
apiVersion: "apps/v1"
kind: "DaemonSet"
metadata:
  annotations:
    mainstay.dev/seated: ""
  labels:
    app.kubernetes.io/managed-by: "mainstay"
    app.kubernetes.io/name: "mainstay"
    mainstay.dev/component: "vip"
    mainstay.dev/endpoint: "main"
  name: "mainstay-main-vip"
  namespace: "mainstay-system"
spec:
  selector:
    matchLabels:
      mainstay.dev/component: "vip"
      mainstay.dev/endpoint: "main"
  template:
    metadata:
      annotations:
        mainstay.dev/config-hash: "94fef0d73d"
      labels:
        app.kubernetes.io/managed-by: "mainstay"
        app.kubernetes.io/name: "mainstay"
        mainstay.dev/component: "vip"
        mainstay.dev/endpoint: "main"
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: "node-role.kubernetes.io/control-plane"
                operator: "Exists"
      automountServiceAccountToken: false
      containers:
      - command:
        - "/usr/bin/env"
        - "-u"
        - "JAVA_TOOL_OPTIONS"
        - "-u"
        - "_JAVA_OPTIONS"
        - "JDK_JAVA_OPTIONS=@/app/agent.options"
        - "/opt/java/bin/java"
        - "dev.mainstay.operator.agent.runtime.AgentMain"
        env:
        - name: "NODE_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "spec.nodeName"
        - name: "MAINSTAY_SLOT_BASE"
          value: "9440"
        - name: "MAINSTAY_HTTP_PORT"
          value: "9430"
        - name: "MALLOC_ARENA_MAX"
          value: "1"
        image: "mainstay/mainstay:dev"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 3
          httpGet:
            host: "127.0.0.1"
            path: "/healthz"
            port: 9444
            scheme: "HTTP"
          initialDelaySeconds: 60
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: "agent"
        ports:
        - containerPort: 9444
          hostPort: 9444
          name: "status"
          protocol: "TCP"
        resources:
          limits:
            memory: "128Mi"
          requests:
            cpu: "20m"
            memory: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add:
            - "NET_ADMIN"
            - "NET_BIND_SERVICE"
            - "NET_RAW"
            - "SYS_NICE"
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 0
          runAsUser: 0
          seccompProfile:
            type: "RuntimeDefault"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/run/mainstay"
          name: "run"
        - mountPath: "/etc/mainstay/vip"
          name: "vip"
          readOnly: true
        - mountPath: "/etc/mainstay/token"
          name: "token"
          readOnly: true
        - mountPath: "/host/kubelet.conf"
          name: "kubelet"
          readOnly: true
      dnsPolicy: "Default"
      enableServiceLinks: false
      hostNetwork: true
      initContainers:
      - command:
        - "/usr/local/bin/kernel-setup.sh"
        image: "mainstay/mainstay:dev"
        imagePullPolicy: "IfNotPresent"
        name: "kernel"
        resources:
          limits:
            memory: "64Mi"
          requests:
            cpu: "10m"
            memory: "16Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 0
          runAsUser: 0
          seccompProfile:
            type: "RuntimeDefault"
        volumeMounts:
        - mountPath: "/host/ipv4"
          name: "ipv4"
      priorityClassName: "system-node-critical"
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 10
      tolerations:
      - operator: "Exists"
      volumes:
      - emptyDir:
          medium: "Memory"
          sizeLimit: "8Mi"
        name: "run"
      - hostPath:
          path: "/proc/sys/net/ipv4"
          type: "Directory"
        name: "ipv4"
      - configMap:
          defaultMode: 420
          name: "mainstay-main-vip"
          optional: true
        name: "vip"
      - name: "token"
        secret:
          defaultMode: 256
          items:
          - key: "accepted"
            path: "accepted"
          optional: true
          secretName: "mainstay-status-digests"
      - hostPath:
          path: "/etc/kubernetes/kubelet.conf"
        name: "kubelet"
  updateStrategy:
    type: "OnDelete"
