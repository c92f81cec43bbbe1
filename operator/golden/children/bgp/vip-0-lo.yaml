---
apiVersion: "apps/v1"
kind: "DaemonSet"
metadata:
  annotations:
    mainstay.dev/seated: "cp-1,cp-2"
    mainstay.dev/addresses: "203.0.113.5,203.0.113.6"
  labels:
    app.kubernetes.io/managed-by: "mainstay"
    app.kubernetes.io/name: "mainstay"
    mainstay.dev/component: "vip-0-lo"
    mainstay.dev/endpoint: "main"
  name: "mainstay-main-vip-0-lo"
  namespace: "mainstay-system"
spec:
  selector:
    matchLabels:
      mainstay.dev/component: "vip-0-lo"
      mainstay.dev/endpoint: "main"
  template:
    metadata:
      annotations:
        mainstay.dev/kubeconfig: |
          apiVersion: v1
          kind: Config
          clusters:
          - name: local
            cluster:
              server: https://127.0.0.1
              tls-server-name: kubernetes.default.svc
              certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
          users:
          - name: pod
            user: {tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token}
          contexts:
          - name: local
            context: {cluster: local, user: pod}
          current-context: local
        mainstay.dev/config-hash: "381ac3aae1"
      labels:
        app.kubernetes.io/managed-by: "mainstay"
        app.kubernetes.io/name: "mainstay"
        mainstay.dev/component: "vip-0-lo"
        mainstay.dev/endpoint: "main"
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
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
      automountServiceAccountToken: true
      containers:
      - args:
        - "manager"
        - "--prometheusHTTPServer=127.0.0.1:9445"
        - "--config-file=/etc/mainstay/router-ids/$(vip_nodename).json"
        env:
        - name: "vip_nodename"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "spec.nodeName"
        - name: "kubernetes_addr"
          value: "https://127.0.0.1:9440"
        - name: "cp_enable"
          value: "true"
        - name: "svc_enable"
          value: "false"
        - name: "address"
          value: "203.0.113.5,203.0.113.6"
        - name: "vip_subnet"
          value: "32"
        - name: "vip_interface"
          value: "lo"
        - name: "port"
          value: "6443"
        - name: "PASSWORD_1"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "router"
        - name: "vip_arp"
          value: "false"
        - name: "vip_leaderelection"
          value: "false"
        - name: "bgp_enable"
          value: "true"
        - name: "bgp_as"
          value: "64512"
        - name: "bgp_peers"
          value: "192.0.2.1:64513::false,192.0.2.2:64513:$(PASSWORD_1):false"
        - name: "bgp_hold_time"
          value: "9"
        - name: "bgp_keepalive_interval"
          value: "3"
        - name: "control_plane_health_check_address"
          value: "http://127.0.0.1:9443/announce"
        - name: "control_plane_health_check_period_seconds"
          value: "2"
        - name: "control_plane_health_check_timeout_seconds"
          value: "1"
        - name: "control_plane_health_check_failure_threshold"
          value: "2"
        image: "kube-vip:v1.2.1"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 2
          httpGet:
            host: "127.0.0.1"
            path: "/"
            port: 9445
            scheme: "HTTP"
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 2
        name: "kube-vip"
        resources:
          limits:
            memory: "128Mi"
          requests:
            cpu: "50m"
            memory: "32Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add:
            - "NET_ADMIN"
            - "NET_RAW"
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 0
          runAsUser: 0
          seccompProfile:
            type: "RuntimeDefault"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/kubernetes"
          name: "kubeconfig"
          readOnly: true
        - mountPath: "/etc/mainstay/router-ids"
          name: "router-ids"
          readOnly: true
      dnsPolicy: "Default"
      enableServiceLinks: false
      hostNetwork: true
      priorityClassName: "system-node-critical"
      serviceAccountName: "mainstay-kube-vip"
      terminationGracePeriodSeconds: 10
      tolerations:
      - operator: "Exists"
      volumes:
      - downwardAPI:
          defaultMode: 420
          items:
          - fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.annotations['mainstay.dev/kubeconfig']"
            path: "admin.conf"
        name: "kubeconfig"
      - configMap:
          defaultMode: 420
          name: "mainstay-main-vip-bgp"
        name: "router-ids"
  updateStrategy:
    type: "OnDelete"
