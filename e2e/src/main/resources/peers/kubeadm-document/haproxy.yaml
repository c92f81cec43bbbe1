# As "Option 2: Run the services as static pods" in docs/ha-considerations.md of kubernetes/kubeadm; the
# image is the lab's, which has no program of its own to start.
apiVersion: v1
kind: Pod
metadata:
  name: haproxy
  namespace: kube-system
spec:
  hostNetwork: true
  containers:
  - name: haproxy
    image: mainstay/lab-kubeadm-document:dev
    imagePullPolicy: Never
    command: [haproxy, -W, -db, -f, /usr/local/etc/haproxy/haproxy.cfg]
    livenessProbe:
      failureThreshold: 8
      httpGet: {scheme: HTTPS, host: localhost, port: @PORT@, path: /healthz}
    volumeMounts:
    - {name: haproxyconf, mountPath: /usr/local/etc/haproxy/haproxy.cfg, readOnly: true}
  volumes:
  - name: haproxyconf
    hostPath: {path: /etc/haproxy/haproxy.cfg, type: FileOrCreate}
