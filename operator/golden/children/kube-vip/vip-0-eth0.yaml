---
apiVersion: "apps/v1"
kind: "DaemonSet"
metadata:
  annotations:
    mainstay.dev/seated: "cp-1"
    mainstay.dev/addresses: "192.0.2.100"
  labels:
    app.kubernetes.io/managed-by: "mainstay"
    app.kubernetes.io/name: "mainstay"
    mainstay.dev/component: "vip-0-eth0"
    mainstay.dev/endpoint: "main"
  name: "mainstay-main-vip-0-eth0"
  namespace: "mainstay-system"
spec:
  selector:
    matchLabels:
      mainstay.dev/component: "vip-0-eth0"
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
        mainstay.dev/config-hash: "cb59cf3145"
      labels:
        app.kubernetes.io/managed-by: "mainstay"
        app.kubernetes.io/name: "mainstay"
        mainstay.dev/component: "vip-0-eth0"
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
      automountServiceAccountToken: true
      containers:
      - args:
        - "manager"
        - "--prometheusHTTPServer=127.0.0.1:9445"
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
          value: "192.0.2.100"
        - name: "vip_subnet"
          value: "32"
        - name: "vip_interface"
          value: "eth0"
        - name: "port"
          value: "6443"
        - name: "vip_arp"
          value: "true"
        - name: "vip_leaderelection"
          value: "true"
        - name: "vip_leasename"
          value: "mainstay-system/mainstay-main-vip-0"
        - name: "vip_leaseduration"
          value: "15"
        - name: "vip_renewdeadline"
          value: "10"
        - name: "vip_retryperiod"
          value: "2"
        - name: "vip_arpRate"
          value: "500"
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
  updateStrategy:
    type: "OnDelete"
