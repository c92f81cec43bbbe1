# For the tests of off-site backups: an S3 server that checks signatures, and the ordinary age programs.
FROM mainstay/lab-go:dev AS build
RUN GOBIN=/out go install -ldflags '-s -w' github.com/versity/versitygw/cmd/versitygw@v1.8.0 \
    && GOBIN=/out go install -ldflags '-s -w' filippo.io/age/cmd/age@v1.2.1 filippo.io/age/cmd/age-keygen@v1.2.1 \
    && rm -rf /root/go/pkg /root/.cache
FROM debian:trixie-slim
COPY --from=build /out /usr/local/bin
