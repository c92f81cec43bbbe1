# Helm 4. The lab's own Helm is version 3.
FROM mainstay/lab-go:dev AS build
ARG VERSION=v4.3.3
RUN GOBIN=/out GOGC=400 GOMEMLIMIT=3GiB go install \
      -ldflags "-s -w -X helm.sh/helm/v4/internal/version.version=$VERSION" "helm.sh/helm/v4/cmd/helm@$VERSION" \
    && rm -rf /root/go/pkg /root/.cache
FROM scratch
COPY --from=build /out/helm /
CMD ["/helm"]
