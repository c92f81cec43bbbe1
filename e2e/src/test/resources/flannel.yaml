# Flannel with VXLAN. No option names an interface or an address, so it chooses them itself.
apiVersion: v1
kind: ServiceAccount
metadata: {name: flannel, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: flannel}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: flannel}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: flannel}
subjects: [{kind: ServiceAccount, name: flannel, namespace: kube-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: flannel, namespace: kube-system}
data:
  net-conf.json: '{"Network": "10.244.0.0/16", "Backend": {"Type": "vxlan"}}'
  # The lab does not have Flannel's CNI plugin, which passes these values on to the bridge plugin.
  # The script fails until this container's flanneld has published the node's address.
  write-cni.sh: |
    . /run/flannel/subnet.env
    cat >/etc/cni/net.d/new <<JSON
    {"cniVersion": "1.0.0", "name": "lab", "plugins": [
      {"type": "bridge", "isDefaultGateway": true, "hairpinMode": true, "mtu": $FLANNEL_MTU,
       "ipam": {"type": "host-local", "subnet": "${FLANNEL_SUBNET%.*}.0/24"}}]}
    JSON
    mv /etc/cni/net.d/new /etc/cni/net.d/10-lab.conflist
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: flannel, namespace: kube-system}
spec:
  selector: {matchLabels: {app: flannel}}
  template:
    metadata: {labels: {app: flannel}}
    spec:
      serviceAccountName: flannel
      hostNetwork: true
      priorityClassName: system-node-critical
      tolerations: [{operator: Exists}]
      containers:
        - name: flannel
          image: mainstay/lab-flannel:dev
          imagePullPolicy: Never
          args: [--kube-subnet-mgr, --ip-masq]
          env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          resources: {requests: {cpu: 100m}}
          securityContext: {capabilities: {add: [NET_ADMIN, NET_RAW]}}
          startupProbe:
            exec: {command: [sh, -e, /etc/kube-flannel/write-cni.sh]}
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 90
          volumeMounts:
            - {name: config, mountPath: /etc/kube-flannel}
            - {name: cni, mountPath: /etc/cni/net.d}
      volumes:
        - {name: config, configMap: {name: flannel}}
        - {name: cni, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}
