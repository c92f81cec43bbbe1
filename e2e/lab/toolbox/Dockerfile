# What a machine without JDK 25 needs to run the build and the tests.
FROM debian:trixie-slim
COPY ca-certificates.crt /tmp/host-ca.crt
# Each certificate of the host in a file of its own: only then does Debian's hook give it to Java as well.
RUN mkdir -p /usr/local/share/ca-certificates /usr/share/man/man1 \
    && awk '/BEGIN CERT/ {n++} n {print > sprintf("/usr/local/share/ca-certificates/host-%03d.crt", n)}' /tmp/host-ca.crt \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      bash ca-certificates curl docker-cli git iproute2 iputils-arping make openjdk-25-jdk-headless procps unzip \
    && rm -rf /var/lib/apt/lists/* /tmp/host-ca.crt \
    && update-ca-certificates
ENV LANG=C.UTF-8
