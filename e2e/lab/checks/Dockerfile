# Programs that check files for other products: health checks of Argo CD, with the same Lua interpreter, and workflows
# of GitHub. shellcheck is for our own scripts.
FROM mainstay/lab-go:dev AS build
WORKDIR /src
COPY main.go ./
RUN go mod init argo-health && go get go@1.27.3 github.com/yuin/gopher-lua@v1.1.1 && go build -o /out/argo-health . \
    && rm -rf /root/go/pkg /root/.cache
FROM debian:trixie-slim
RUN apt-get update && apt-get install -y --no-install-recommends shellcheck && rm -rf /var/lib/apt/lists/*
COPY --from=build /out /usr/local/bin
COPY --from=mainstay/lab-actionlint:dev /out /usr/local/bin
