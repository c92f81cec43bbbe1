# The cluster's DNS for Kubernetes' own tests.
FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY go.mod go.sum main.go ./
RUN set -eu; mkdir /out; \
    go build -o /out/coredns -ldflags "-s -w" .; \
    rm -rf /root/go/pkg /root/.cache
FROM scratch
COPY --from=build /out /
ENTRYPOINT ["/coredns"]
