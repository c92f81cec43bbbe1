# Kubernetes' own tests, of the nodes' minor version: the client that runs them, and the image of their pods.
FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY go.mod go.sum tools.go ./
RUN set -eu; mkdir /out; \
    go test -c -vet=off -ldflags "-s -w" -o /out/e2e.test k8s.io/kubernetes/test/e2e; \
    go build -ldflags "-s -w" -o /out/ k8s.io/kubernetes/test/images/agnhost github.com/onsi/ginkgo/v2/ginkgo; \
    rm -rf /root/go/pkg /root/.cache

FROM debian:trixie-slim AS tools
RUN apt-get update \
    && apt-get install -y --no-install-recommends curl iproute2 netcat-openbsd wget \
    && rm -rf /var/lib/apt/lists/*

FROM tools AS agnhost
# The tests expect the wget of BusyBox, which tries only once.
RUN echo 'tries = 1' >>/etc/wgetrc
COPY --from=build /out/agnhost /
ENTRYPOINT ["/agnhost"]
CMD ["pause"]

FROM tools AS client
COPY --from=mainstay/lab-kubernetes:dev /out/node /usr/local/bin
COPY --from=build /out/e2e.test /out/ginkgo /usr/local/bin/
