# The etcd that kubeadm of KUBERNETES_NEXT asks for.
FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go build -o /out/ -ldflags '-s -w' tool && mv /out/server /out/etcd && rm -rf /root/go/pkg /root/.cache

# The static pods run this image. Like etcd's own, it has no shell.
FROM scratch
COPY --from=build /out /out
COPY --from=build /out /usr/local/bin
ENV PATH=/usr/local/bin
