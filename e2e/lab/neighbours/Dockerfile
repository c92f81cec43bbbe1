# A node like those of real clusters: with a firewall, an address that expires, and no pod network of the lab.
FROM mainstay/lab-node:dev
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends firewalld ufw \
    && rm -rf /var/lib/apt/lists/*
COPY --from=mainstay/lab-old-nft:dev /opt/old-nft /opt/old-nft
COPY network.sh /usr/local/sbin/lab-network
RUN chmod 755 /usr/local/sbin/lab-network \
    && sed -i '/^evictionHard:/d; /^kind: KubeProxyConfiguration$/a mode: nftables' /usr/local/sbin/lab-kubeadm
