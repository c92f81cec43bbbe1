# The Go toolchain of the lab's builds. Go itself fetches a newer toolchain where a module asks for one.
FROM debian:trixie-slim
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates golang-go \
    && rm -rf /var/lib/apt/lists/*
# Sites that inspect TLS have a CA of their own; without it Go's downloads end in x509 errors.
COPY ca-certificates.crt /tmp/host-ca.crt
RUN cat /tmp/host-ca.crt >>/etc/ssl/certs/ca-certificates.crt && rm /tmp/host-ca.crt
COPY go.env /root/.config/go/env
ENV CGO_ENABLED=0 GOTOOLCHAIN=auto GOFLAGS="-trimpath -gcflags=all=-dwarf=false"
# Collecting garbage less often saves the compiler a third of its time. The limit keeps two compilers within 6 GiB.
ENV GOGC=400 GOMEMLIMIT=3GiB
