# Flux's source, kustomize and Helm controllers with their manifests, and a Git server.
FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY go.mod go.sum ./
# These are 2800 packages. They compile faster without optimisation, and the test measures no time.
RUN set -eu; mkdir -p /out/bin /out/flux; \
    go build -o /out/bin/ -gcflags='all=-N -l -dwarf=false' -ldflags '-s -w' tool; \
    for name in $(ls /out/bin); do \
      cp -r "$(go list -m -f '{{.Dir}}' "github.com/fluxcd/$name")/config" "/out/flux/$name"; \
    done; \
    rm -rf /root/go/pkg /root/.cache

FROM debian:trixie-slim
RUN apt-get update \
    && apt-get install -y --no-install-recommends git lighttpd \
    && rm -rf /var/lib/apt/lists/* \
    && git config --system user.name lab && git config --system user.email lab@lab.invalid
COPY --from=build /out /usr/local
COPY kustomization.yaml /usr/local/flux/
COPY git-server.conf /etc/
USER 65534
