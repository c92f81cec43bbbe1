# etcd of the minor version before the nodes'.
FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY go.mod go.sum tools.go ./
RUN set -eu; mkdir /out; go build -o /out/etcd -ldflags '-s -w' go.etcd.io/etcd/server/v3; \
    go build -o /out/etcdctl -ldflags '-s -w' go.etcd.io/etcd/etcdctl/v3; \
    rm -rf /root/go/pkg /root/.cache

# Like the older etcd images of Kubernetes, this image has no shell and no etcdutl.
FROM scratch AS tools
COPY --from=build /out /usr/local/bin
ENV PATH=/usr/local/bin

# The server lies beside that of the nodes: an upgrade is another start with the same data.
FROM mainstay/lab-pods:dev
COPY --from=build /out/etcd /usr/local/bin/etcd-previous
