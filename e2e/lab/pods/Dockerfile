# One image with the programs of all static pods and of kube-proxy; it carries a tag for each of them.
ARG TAG=dev
ARG ETCD=mainstay/lab-etcd:dev
FROM debian:trixie-slim AS packages
RUN apt-get update \
    && apt-get install -y --no-install-recommends catatonit conntrack iptables kmod nftables \
    && rm -rf /var/lib/apt/lists/* \
    && printf '#!/bin/sh\nexec catatonit -P\n' >/pause && chmod 755 /pause

FROM mainstay/lab-kubernetes:$TAG AS kubernetes
FROM $ETCD AS etcd

FROM packages
COPY --from=etcd /out /usr/local/bin
COPY --from=kubernetes /out/pods /usr/local/bin
RUN mkdir /etc/lab && kube-apiserver --version | cut -d' ' -f2 >/etc/lab/kubernetes.version \
    && etcd --version | sed -n 's/^etcd Version: //p' >/etc/lab/etcd.version
ENTRYPOINT []
CMD ["/pause"]
