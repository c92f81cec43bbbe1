# Flannel's daemon, with the iptables and nft that it calls.
FROM mainstay/lab-go:dev AS build
# Flannel's UDP backend is written in C.
RUN apt-get update && apt-get install -y --no-install-recommends gcc libc6-dev
WORKDIR /src
COPY go.mod go.sum tools.go ./
RUN CGO_ENABLED=1 go build -o /out/flanneld -gcflags 'all=-l -dwarf=false' -ldflags "-s -w" github.com/flannel-io/flannel \
    && rm -rf /root/go/pkg /root/.cache
FROM mainstay/lab-pods-packages:dev
COPY --from=build /out /usr/local/bin
ENTRYPOINT ["flanneld"]
