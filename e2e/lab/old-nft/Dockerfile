# Debian 12's nft 1.0.6 with its libraries, as many hosts and images of kube-proxy have it.
# The folder /opt/old-nft works in every image that is made from Debian 13; the command is /opt/old-nft/nft.
FROM debian:trixie-slim
RUN rm -f /etc/apt/sources.list.d/* \
    && echo 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian bookworm main' \
        >/etc/apt/sources.list \
    && apt-get update && cd /tmp \
    && for name in nftables libnftables1 libnftnl11 libmnl0 libxtables12 libjansson4 libedit2; do \
        apt-get download "$name/bookworm" && dpkg-deb -x "$name"_*.deb root || exit 1; done \
    && mkdir -p /opt/old-nft/lib /opt/old-nft/libexec \
    && cp -a root/usr/lib/*/*.so.* /opt/old-nft/lib && cp root/usr/sbin/nft /opt/old-nft/libexec \
    && printf '#!/bin/sh\nLD_LIBRARY_PATH=/opt/old-nft/lib exec /opt/old-nft/libexec/nft "$@"\n' >/opt/old-nft/nft \
    && chmod 755 /opt/old-nft/nft && /opt/old-nft/nft --version | grep -F v1.0.6 \
    && rm -rf /tmp/* /var/lib/apt/lists/*
