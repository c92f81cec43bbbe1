# The image of all containers: the operator, the node agent, the backup pods, HAProxy and keepalived. build.sh
# stages the context: this file, the operator's lib/, two jars, backup/, dataplane/, training/ and the host's CA bundle.

# Before the first FROM: the training has to run with the options of the image, object layout above all.
# Heap: what a collector once touched stays resident, and young space is touched whole. So it starts at
# 12 MiB, young is 4, and it grows and shrinks with what is alive (some 12 MiB, and 8 more with 5 000
# Nodes), never over 96. It gives memory back after one full collection, not after several.
# MarkSweepDeadRatio and SoftRefLRUPolicyMSPerMB: such a collection leaves no garbage and no caches of reflection.
# ArchiveRelocationMode=0: the AOT cache is mapped where it was written for. Anywhere else the JVM changes
# nearly all of its pages, which costs 22 MiB and more. A new JDK may drop this diagnostic option; the
# build then fails.
# Compact headers: an eighth less of it. C1: less code, and compiled sooner; a reconciler has no hot
# loop for C2. Most methods run once a second or less. With the default threshold the JVM would interpret
# them for minutes, which takes more CPU. With 0.1 it takes least, but up to 30 MiB more memory than with
# 1.0; with 0.3 it is 2 to 6 MiB. The crash report of an exhausted heap goes where `kubectl logs --previous`
# finds it.
# Virtual threads are not preempted: with a carrier for each of two cores, reading two long lists
# would hold up the probes. With eight, the kernel shares the cores out.
# ReservedCodeCacheSize and SweeperThreshold: new compiled code must not start a full collection. A failover runs
# new code, and the probes would stand still while they measure it. With half the room, the JVM compiles
# all the time. A collector without pauses would need more memory.
# NmethodSweepActivity: the operator's own collections drop the compiled methods that nobody calls any more.
# useNativeAccessorOnly: reflection would generate classes while the replica starts.
# TrimNativeHeapInterval: the compiler leaves 5 MiB of free memory behind, and glibc would keep them.
# AsyncDeflationInterval: the JVM would look for unused locks four times a second.
# The HTTP client keeps a connection for a minute without a request. etcd's metrics are read every 30 s, which
# is also the default, so each time would need a TLS handshake with a signature.
# Protobuf still uses what the JDK warns about, at every start. That a cache does not fit is told by
# the operator, in one line of its log instead of four of the JVM's.
ARG JVM_OPTIONS="\
-XX:+UseSerialGC -Xms12m -Xmn4m -Xmx96m -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=10 -XX:-ShrinkHeapInSteps \
-XX:MarkSweepDeadRatio=0 -XX:SoftRefLRUPolicyMSPerMB=0 \
-XX:+UseCompactObjectHeaders -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.3 \
-XX:ReservedCodeCacheSize=32m -XX:SweeperThreshold=100 -XX:NmethodSweepActivity=2000 \
-XX:TrimNativeHeapInterval=15000 -Djdk.reflect.useNativeAccessorOnly=true \
-Djdk.virtualThreadScheduler.parallelism=8 -Djdk.httpclient.keepalivetimeout=60 \
-XX:+CrashOnOutOfMemoryError -XX:-CreateCoredumpOnCrash -XX:ErrorFile=/dev/stderr \
-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:AsyncDeflationInterval=5000 \
-XX:-UsePerfData -Xlog:aot=off --sun-misc-unsafe-memory-access=allow"

# The same for the node agent, whose heap is a sixth of that. Most of its methods run once a second. With the
# default threshold the JVM would interpret them for minutes, which takes half as much CPU again.
# Native access is for the sockets that list and wake clients.
# On arm64 with pages of 64 KiB, the JVM refuses a much smaller stack. Unused stack takes no memory.
ARG AGENT_OPTIONS="\
-XX:+UseSerialGC -Xms6m -Xmn3m -Xmx16m -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40 -XX:-ShrinkHeapInSteps \
-XX:+UseCompactObjectHeaders -XX:TieredStopAtLevel=1 -Xss512k -XX:CompileThresholdScaling=0.1 \
-Djdk.virtualThreadScheduler.parallelism=2 --enable-native-access=ALL-UNNAMED \
-XX:+CrashOnOutOfMemoryError -XX:-CreateCoredumpOnCrash -XX:ErrorFile=/dev/stderr \
-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:AsyncDeflationInterval=5000 \
-XX:-UsePerfData -Xlog:aot=off"

ARG BASE=debian:trixie-slim

FROM $BASE AS runtime
# Only for a Debian mirror that speaks HTTPS behind a TLS-inspecting proxy; it stays in this stage.
COPY ca-certificates.crt /tmp/ca-certificates.crt
# Slim images have no manual pages' folder, and the package's links into it fail without one.
RUN mkdir -p /usr/share/man/man1 \
 && apt-get -o Acquire::https::CAInfo=/tmp/ca-certificates.crt update -q \
 && apt-get -o Acquire::https::CAInfo=/tmp/ca-certificates.crt install -y -q --no-install-recommends \
      openjdk-25-jdk-headless binutils gcc libc6-dev
# What jdeps names for target/lib, less three that are only looked for: java.compiler (annotation
# processing), java.desktop and java.sql (Jackson and Micrometer do without);
# plus jdk.net for a socket option of the agent.
# Elliptic curves have been part of java.base since JDK 22.
# No public CAs: the operator trusts the cluster's CA and etcd's, both given as files.
# The archive for uncompressed pointers (heaps over 32 GiB) and that for compact headers stay out.
RUN /usr/lib/jvm/java-25-openjdk-*/bin/jlink \
      --add-modules java.base,java.logging,java.management,java.naming,java.net.http,java.xml,jdk.management,jdk.net,jdk.unsupported \
      --strip-debug --no-header-files --no-man-pages --generate-cds-archive --output /opt/java \
 && find /opt/java -name 'classes*.jsa' ! -name classes.jsa -delete \
 && rm -f /opt/java/lib/security/cacerts \
 && dpkg-query -W -f '${Package} ${Version}\n' openjdk-25-jdk-headless >/opt/java/debian-package
# keepalived's health check, the renewal of addresses, the copier of etcd's programs, and the library that
# keepalived preloads. The check has to be able to fail.
# Debian's own GCC builds them, because the library has to fit the libc of Debian's keepalived.
COPY dataplane/*.[ch] /src/
RUN for name in mainstay-check mainstay-renew; do \
      gcc -std=gnu23 -O2 -Wall -Wextra -Werror -static -s -o /usr/local/bin/$name /src/$name.c /src/lifetime.c || exit; \
    done \
 && gcc -std=gnu23 -O2 -Wall -Wextra -Werror -static -s -o /usr/local/bin/mainstay-copy-programs /src/mainstay-copy-programs.c \
 && gcc -std=gnu23 -O2 -Wall -Wextra -Werror -shared -fPIC -s -o /usr/local/lib/mainstay-keepalived.so \
      /src/vrrp-sockets.c /src/die-together.c /src/mainstay-deprecate.c /src/mainstay-inotify.c /src/repeat.c /src/announce.c \
 && code=0; mainstay-check 1 || code=$?; [ "$code" -eq 1 ]

# The AOT caches halve the CPU time of a start. They fit only the JVM, options and jars that made them, so they are
# made here and not by Maven. AppCDS stores no linked classes, and a run that ends early loads a quarter of them.
# A native image would need reflection lists for Fabric8 and Jackson.
FROM runtime AS training
RUN read -r _ version </opt/java/debian-package && dpkg --compare-versions "$version" ge 25.0.5 || { \
      echo "JDK $version is older than 25.0.5, so its AOT cache can crash on another CPU." \
        "Fetch Debian's current one with: make images NO_CACHE=1" >&2; exit 1; }
COPY lib /app/lib
COPY mainstay-operator.jar mainstay-agent.jar /app/
COPY training /training
# The cache remembers the time stamps of the jars; the same ones in every build, in whole seconds as an
# image's layers keep them. So the layer of the libraries also stays the same while they do.
RUN find /app -exec touch -d @1700000000 {} +
WORKDIR /training
# Runs the operator twice against a cluster of fakes in the trainer's process: once to record, once to
# prove that the cache is accepted. Then it does the same with the agent, whose cache is a fifth as large.
# Anything else than success of all four ends the build.
ARG JVM_OPTIONS
ARG AGENT_OPTIONS
ARG NO_AOT
# Java closes a socket that is in use with signal 62, which qemu-user does not offer by default.
ENV QEMU_RTSIG_MAP="32 36 20,62 60 1"
RUN echo "$AGENT_OPTIONS -XX:AOTCache=/app/mainstay-agent.aot -cp /app/mainstay-agent.jar" >/app/agent.options
RUN [ -z "$NO_AOT" ] || exit 0; \
    /usr/lib/jvm/java-25-openjdk-*/bin/javac -d /tmp/training -cp '/app/mainstay-operator.jar:/app/lib/*' \
      $(find src/test/java -name '*.java') \
 && train() { timeout 900 /usr/lib/jvm/java-25-openjdk-*/bin/java --sun-misc-unsafe-memory-access=allow \
      -cp '/tmp/training:/app/mainstay-operator.jar:/app/lib/*' dev.mainstay.operator.training.TrainingRun "$@"; } \
 && train /app/mainstay-operator.aot "$JVM_OPTIONS" \
      /opt/java/bin/java -cp /app/mainstay-operator.jar dev.mainstay.operator.runtime.Main \
 && train /app/mainstay-agent.aot "$AGENT_OPTIONS" \
      /opt/java/bin/java -cp /app/mainstay-agent.jar dev.mainstay.operator.agent.runtime.AgentMain \
 || { echo "The training of the AOT caches failed. If an emulator is too slow for it, add NO_AOT=1 to the make command." \
        "Operator and agent then start more slowly." >&2; exit 1; }
COPY backup /app/backup
COPY train-backup.sh /tmp/
RUN /opt/java/bin/java -cp /app/mainstay-operator.jar dev.mainstay.operator.protocol.restore.RestoreScript /app/backup/restore \
 && find /app/backup -exec touch -d @1700000000 {} + \
 && { [ -n "$NO_AOT" ] || sh /tmp/train-backup.sh; }

FROM $BASE AS packages
COPY ca-certificates.crt /tmp/ca-certificates.crt
# keepalived can be asked by SNMP, and that brings 49 MB of Perl. It runs without.
# The base image gets Debian's security fixes only every few weeks, and "install" leaves libc and OpenSSL as they are.
RUN apt-get -o Acquire::https::CAInfo=/tmp/ca-certificates.crt update -q \
 && apt-get -o Acquire::https::CAInfo=/tmp/ca-certificates.crt upgrade -y -q --with-new-pkgs --no-install-recommends \
 && apt-get -o Acquire::https::CAInfo=/tmp/ca-certificates.crt install -y -q --no-install-recommends \
      haproxy keepalived iproute2 nftables \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/* /tmp/ca-certificates.crt \
      /usr/share/doc /usr/share/man /usr/share/locale /etc/haproxy \
      /usr/share/perl /usr/lib/*/perl /usr/bin/perl* /usr/share/snmp /var/cache/debconf \
 && keepalived --version \
 # keepalived marks its addresses with this protocol number and wants to give it a name at each start
 && mkdir -p /etc/iproute2/rt_addrprotos.d \
 && echo '18 keepalived' >/etc/iproute2/rt_addrprotos.d/keepalived.conf
ARG ALLOW_UNTESTED
COPY check-versions.sh /tmp/
RUN sh /tmp/check-versions.sh && rm /tmp/check-versions.sh
COPY --from=runtime /usr/local/bin/mainstay-* /usr/local/bin/
COPY --from=runtime /usr/local/lib/mainstay-keepalived.so /usr/local/lib/
COPY dataplane/*.sh /usr/local/bin/
COPY dataplane/*.lua /usr/local/share/

# What the steps above removed, the site's CA bundle among it, is not in the image.
# No STOPSIGNAL: keepalived would be stopped by HAProxy's and leave its address behind.
FROM scratch
COPY --from=packages / /
COPY --from=runtime /opt/java /opt/java
# From where the caches were made, not from the context, which has other time stamps.
COPY --from=training /app/lib /app/lib
COPY --from=training /app/*.jar /app/*.aot /app/agent.options /app/
# With a lib/ of its own, which operator and agent do not load.
COPY --from=training /app/backup /app/backup
# As JDK_JAVA_OPTIONS, so that every option is its own whatever a manifest quotes, and one may be
# replaced without a new image. The agent's container replaces all of them.
ARG JVM_OPTIONS
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    JDK_JAVA_OPTIONS="$JVM_OPTIONS"
# A number, so that runAsNonRoot can be checked; /etc/passwd has no such user.
USER 10098:10098
WORKDIR /app
# The class path stands in the jar's manifest, in one order. A cache that does not fit, for example
# because of replaced options, is a warning and a slower start.
ENTRYPOINT ["/usr/local/bin/operator-entrypoint.sh", \
  "/opt/java/bin/java", "-XX:AOTCache=/app/mainstay-operator.aot", "-cp", "/app/mainstay-operator.jar", "dev.mainstay.operator.runtime.Main"]
