# As "Option 2: Run the services as static pods" in docs/ha-considerations.md of kubernetes/kubeadm; the
# image is the lab's, which has no program of its own to start.
apiVersion: v1
kind: Pod
metadata:
  name: keepalived
  namespace: kube-system
spec:
  hostNetwork: true
  containers:
  - name: keepalived
    image: mainstay/lab-kubeadm-document:dev
    imagePullPolicy: Never
    command: [keepalived, --dont-fork, --log-console, --use-file, /usr/local/etc/keepalived/keepalived.conf]
    securityContext:
      capabilities:
        add: [NET_ADMIN, NET_BROADCAST, NET_RAW]
    volumeMounts:
    - {name: config, mountPath: /usr/local/etc/keepalived/keepalived.conf}
    - {name: check, mountPath: /etc/keepalived/check_apiserver.sh}
  volumes:
  - name: config
    hostPath: {path: /etc/keepalived/keepalived.conf}
  - name: check
    hostPath: {path: /etc/keepalived/check_apiserver.sh}
