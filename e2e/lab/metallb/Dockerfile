# MetalLB as a peer in the benchmark, with the manifest of its release.
FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY go.mod go.sum tools.go ./
RUN set -eu; m=go.universe.tf/metallb; mkdir /out; \
    go build -o /out/ -ldflags "-s -w" $m/controller $m/speaker; \
    cp "$(go list -m -f '{{.Dir}}' $m)/config/manifests/metallb-native.yaml" /out/; \
    rm -rf /root/go/pkg /root/.cache
FROM debian:trixie-slim
COPY --from=build /out /
CMD ["cat", "/metallb-native.yaml"]
