# Debian's Ansible for the play of docs/maintenance.md. Of the collections, which take minutes to install, only
# kubernetes.core is unpacked.
FROM debian:trixie-slim
RUN apt-get update && apt-get install -y --no-install-recommends ansible-core python3-kubernetes \
    && cd /tmp && apt-get download ansible \
    && dpkg-deb --fsys-tarfile ansible_*.deb | tar -xC / ./usr/lib/python3/dist-packages/ansible_collections/kubernetes/core \
    && rm -rf /tmp/* /var/lib/apt/lists/*
ENV LANG=C.UTF-8
