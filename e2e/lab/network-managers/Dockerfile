# Debian's network managers and a DHCP server, beside the programs of Mainstay's image.
FROM debian:trixie-slim
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      dbus dnsmasq-base netplan.io network-manager systemd udev haproxy keepalived iproute2 nftables iputils-arping \
    && rm -rf /var/lib/apt/lists/*
# Its id, so that images.sh builds this image again when that one has changed.
ARG MAINSTAY_IMAGE
COPY --from=mainstay.invalid/mainstay:dev /opt/java /opt/java
COPY --from=mainstay.invalid/mainstay:dev /app /app
COPY --from=mainstay.invalid/mainstay:dev /usr/local /usr/local
