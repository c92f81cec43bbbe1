# Kubernetes from its Go modules, for a machine that cannot download it.
FROM mainstay/lab-go:dev AS build
ARG VERSION
WORKDIR /src
COPY build.sh main.go ./
RUN sh build.sh "$VERSION" && rm -rf /root/go/pkg /root/.cache
FROM scratch
COPY --from=build /out /out
