# Nodes with containerd 2, whose programs come first in PATH. Debian 13 has containerd 1.7.
ARG TAG=next
FROM mainstay/lab-go:dev AS build
ARG CONTAINERD=2.4.2
ARG RUNC=1.5.3
RUN apt-get update \
    && apt-get install -y --no-install-recommends gcc libc6-dev libseccomp-dev pkgconf \
    && rm -rf /var/lib/apt/lists/*
RUN module=github.com/containerd/containerd/v2 \
    && GOBIN=/out go install -ldflags "-s -w -X $module/version.Version=v$CONTAINERD" \
      "$module/cmd/containerd@v$CONTAINERD" "$module/cmd/containerd-shim-runc-v2@v$CONTAINERD" "$module/cmd/ctr@v$CONTAINERD" \
    && rm -rf /root/go/pkg /root/.cache
# Pods ask for a seccomp profile, and runc supports that only with cgo.
RUN CGO_ENABLED=1 GOBIN=/out go install -tags seccomp -ldflags '-s -w' "github.com/opencontainers/runc@v$RUNC" \
    && rm -rf /root/go/pkg /root/.cache

FROM mainstay/lab-node:$TAG
COPY --from=build /out /usr/local/bin
COPY containerd.toml /etc/containerd/config.toml
