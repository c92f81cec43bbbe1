---
apiVersion: "apps/v1"
kind: "DaemonSet"
metadata:
  annotations:
    mainstay.dev/seated: "cp-1,cp-2"
  labels:
    app.kubernetes.io/managed-by: "mainstay"
    app.kubernetes.io/name: "mainstay"
    mainstay.dev/component: "lb-a"
    mainstay.dev/endpoint: "main"
  name: "mainstay-main-lb-a"
  namespace: "mainstay-system"
spec:
  selector:
    matchLabels:
      mainstay.dev/component: "lb-a"
      mainstay.dev/endpoint: "main"
  template:
    metadata:
      annotations:
        mainstay.dev/ca-hash: "abcdef0123"
        mainstay.dev/config-hash: "0123456789"
      labels:
        app.kubernetes.io/managed-by: "mainstay"
        app.kubernetes.io/name: "mainstay"
        mainstay.dev/component: "lb-a"
        mainstay.dev/endpoint: "main"
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: "node-role.kubernetes.io/control-plane"
                operator: "In"
                values:
                - ""
            - matchFields:
              - key: "metadata.name"
                operator: "In"
                values:
                - "cp-1"
            - matchFields:
              - key: "metadata.name"
                operator: "In"
                values:
                - "cp-2"
      automountServiceAccountToken: false
      containers:
      - command:
        - "/usr/local/bin/lb-entrypoint.sh"
        env:
        - name: "NODE_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "spec.nodeName"
        - name: "MAINSTAY_TWIN"
          value: "a"
        - name: "MAINSTAY_HEALTH_PORT"
          value: "9441"
        - name: "MAINSTAY_CONFIG_HASH"
          value: "0123456789"
        image: "mainstay/dataplane:dev"
        imagePullPolicy: "IfNotPresent"
        lifecycle:
          preStop:
            exec:
              command:
              - "/usr/local/bin/lb-stop.sh"
        livenessProbe:
          failureThreshold: 3
          httpGet:
            host: "127.0.0.1"
            path: "/healthz"
            port: 9441
            scheme: "HTTP"
          periodSeconds: 2
          successThreshold: 1
          terminationGracePeriodSeconds: 2
          timeoutSeconds: 1
        name: "haproxy"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            host: "127.0.0.1"
            path: "/backends"
            port: 9441
            scheme: "HTTP"
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 1
        resources:
          limits:
            memory: "2819Mi"
          requests:
            cpu: "50m"
            memory: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 10099
          runAsNonRoot: true
          runAsUser: 10099
          seccompProfile:
            type: "RuntimeDefault"
        startupProbe:
          failureThreshold: 30
          httpGet:
            host: "127.0.0.1"
            path: "/healthz"
            port: 9441
            scheme: "HTTP"
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 1
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/mainstay/lb"
          name: "config"
          readOnly: true
        - mountPath: "/etc/mainstay/servers"
          name: "servers"
          readOnly: true
        - mountPath: "/etc/mainstay/ca"
          name: "ca"
          readOnly: true
        - mountPath: "/etc/mainstay/health-check"
          name: "health-check"
          readOnly: true
      dnsPolicy: "Default"
      enableServiceLinks: false
      hostNetwork: true
      initContainers:
      - command:
        - "/usr/local/bin/lb-entrypoint.sh"
        - "check"
        env:
        - name: "NODE_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "spec.nodeName"
        - name: "MAINSTAY_TWIN"
          value: "a"
        - name: "MAINSTAY_HEALTH_PORT"
          value: "9441"
        - name: "MAINSTAY_CONFIG_HASH"
          value: "0123456789"
        image: "mainstay/dataplane:dev"
        imagePullPolicy: "IfNotPresent"
        name: "check"
        resources:
          limits:
            memory: "256Mi"
          requests:
            cpu: "10m"
            memory: "32Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 10099
          runAsNonRoot: true
          runAsUser: 10099
          seccompProfile:
            type: "RuntimeDefault"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/mainstay/lb"
          name: "config"
          readOnly: true
        - mountPath: "/etc/mainstay/servers"
          name: "servers"
          readOnly: true
        - mountPath: "/etc/mainstay/ca"
          name: "ca"
          readOnly: true
      priorityClassName: "system-node-critical"
      terminationGracePeriodSeconds: 60
      tolerations:
      - operator: "Exists"
      volumes:
      - configMap:
          defaultMode: 420
          name: "mainstay-main-lb-0123456789"
        name: "config"
      - name: "servers"
        projected:
          defaultMode: 420
          sources:
          - configMap:
              name: "mainstay-main-lb-servers"
      - configMap:
          defaultMode: 420
          name: "kube-root-ca.crt"
        name: "ca"
      - name: "health-check"
        secret:
          defaultMode: 420
          optional: true
          secretName: "mainstay-health-check"
  updateStrategy:
    type: "OnDelete"
