# qemu, and in /guest the files of an ordinary Debian 13 with Docker and a user who is not root.
FROM debian:trixie-slim AS guest
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      apparmor ca-certificates curl dbus docker-cli docker.io git iproute2 linux-image-cloud-amd64 make procps sudo \
      systemd-sysv udev \
    && rm -rf /var/lib/apt/lists/*
COPY test.service /etc/systemd/system/
RUN useradd --create-home --uid 1000 --groups docker tester \
    && echo 'tester ALL=NOPASSWD: /usr/sbin/sysctl' >/etc/sudoers.d/tester \
    && systemctl enable test.service

FROM debian:trixie-slim
RUN apt-get update \
    && apt-get install -y --no-install-recommends e2fsprogs qemu-system-x86 \
    && rm -rf /var/lib/apt/lists/*
COPY --from=guest / /guest
COPY boot.sh /
CMD ["bash", "/boot.sh"]
