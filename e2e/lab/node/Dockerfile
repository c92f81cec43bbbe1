ARG TAG=dev
FROM debian:trixie-slim AS packages
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      bird2 ca-certificates conntrack containerd containernetworking-plugins curl ethtool iproute2 \
      iptables iputils-arping iputils-ping jq kmod nftables openssh-server openssl procps runc socat strace sudo tcpdump \
    && rm -rf /var/lib/apt/lists/*

FROM mainstay/lab-kubernetes:$TAG AS kubernetes
FROM mainstay/lab-pods:$TAG AS pods

FROM packages
COPY --from=mainstay/lab-helm:dev /out /usr/local/bin
COPY --from=mainstay/lab-crictl:dev /out /usr/local/bin
COPY --from=pods /usr/local/bin/etcdctl /usr/local/bin/etcdutl /usr/local/bin/
COPY --from=kubernetes /out/node /usr/local/bin
COPY --from=pods /etc/lab /etc/lab
COPY containerd.toml /etc/containerd/config.toml
COPY crictl.yaml /etc/crictl.yaml
COPY entrypoint.sh lab-network lab-kubeadm kubeadm systemctl /usr/local/sbin/
COPY adapt.sh /tmp/
RUN sh /tmp/adapt.sh && rm /tmp/adapt.sh
COPY pods.tar /var/lib/lab/images/
# overlayfs does not mount on overlayfs, and etcd wants a real disk.
VOLUME /var/lib/containerd /var/lib/kubelet /var/lib/etcd
ENV KUBECONFIG=/etc/kubernetes/admin.conf
ENTRYPOINT ["/usr/local/sbin/entrypoint.sh"]
