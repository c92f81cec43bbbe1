FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY go.mod go.sum tools.go ./
RUN set -eu; mkdir /out; \
    go build -o /out/etcd -ldflags '-s -w' go.etcd.io/etcd/server/v3; \
    go build -o /out/etcdctl -ldflags '-s -w' go.etcd.io/etcd/etcdctl/v3; \
    go build -o /out/etcdutl -ldflags '-s -w' go.etcd.io/etcd/etcdutl/v3; \
    rm -rf /root/go/pkg /root/.cache
FROM scratch
COPY --from=build /out /out
