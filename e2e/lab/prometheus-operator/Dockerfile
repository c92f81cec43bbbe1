# The Prometheus operator with its manifests, its config reloader, and Debian's Prometheus.
FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY go.mod go.sum ./
# They compile faster without optimisation, and the test measures no time.
RUN set -eu; mkdir -p /out/bin /out/manifests; \
    go build -o /out/bin/ -gcflags='all=-N -l -dwarf=false' -ldflags '-s -w' tool; \
    cd "$(go list -m -f '{{.Dir}}' github.com/prometheus-operator/prometheus-operator)"; \
    cp bundle.yaml example/rbac/prometheus/prometheus-*.yaml /out/manifests; \
    rm -rf /root/go/pkg /root/.cache

FROM mainstay/lab-prometheus:dev
COPY --from=build /out /usr
USER 65534
ENTRYPOINT ["prometheus"]
