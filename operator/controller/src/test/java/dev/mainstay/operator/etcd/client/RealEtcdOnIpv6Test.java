package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.testing.FreePorts;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The clients with the etcd that {@code make lab} builds. It listens on ::1 only. */
@Timeout(180)
@Tag("daemons")
class RealEtcdOnIpv6Test {
  private static final Path ETCD = Path.of("../../e2e/target/bin/etcd").toAbsolutePath();
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("::1");
  private static final Duration LONG = Duration.ofSeconds(60);

  /** One certificate serves as CA, server and client. */
  private static final String START =
      """
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=test \\
        -addext subjectAltName=IP:::1 -keyout client.key -out ca.crt && cp ca.crt client.crt &&
      exec "$0" --listen-client-urls="$1" --advertise-client-urls="$1" --listen-metrics-urls="$2" \\
        --listen-peer-urls='http://[::1]:0' --cert-file=ca.crt --key-file=client.key \\
        --trusted-ca-file=ca.crt --client-cert-auth --unsafe-no-fsync
      """;

  @TempDir Path folder;
  private Process etcd;
  private URI url;
  private int metricsPort;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(NetworkInterface.getByInetAddress(LOOPBACK) != null, "no IPv6");
    assumeTrue(
        Files.isExecutable(ETCD) || "required".equals(System.getenv("MAINSTAY_E2E")),
        ETCD + " is missing: run make lab");
    url = URI.create("https://[::1]:" + FreePorts.next());
    metricsPort = FreePorts.next();
    etcd =
        new ProcessBuilder(
                "bash", "-c", START, ETCD.toString(), url.toString(), "http://[::1]:" + metricsPort)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
  }

  @AfterEach
  void stop() {
    if (etcd != null) {
      etcd.destroyForcibly().onExit().join();
    }
  }

  @Test
  void memberAnswersOnEveryPath() throws Exception {
    try (var client = new GrpcEtcdClient(TlsFiles.ofHost(folder));
        var port =
            new MetricsPort(
                metricsPort, 0, () -> "", Thread::startVirtualThread, MetricsPort.TIMEOUT)) {
      // When
      MemberStatus status =
          await()
              .atMost(LONG)
              .ignoreExceptions()
              .until(
                  () -> {
                    client.refreshCredentials();
                    return client.status(url, LONG);
                  },
                  answer -> answer.leader() != 0);

      // Then
      assertThat(client.linearizableRead(url, LONG)).isEqualTo(ReadProof.ANSWERED);
      assertThat(client.localMembers(url, LONG).members().getFirst().clientUrls())
          .containsExactly(url.toString());
      assertThat(client.servedUntil(url)).isPresent();
      assertThat(client.metrics(url, LONG).memberId()).isEqualTo(status.memberId());
      await()
          .atMost(LONG)
          .untilAsserted(() -> assertThat(port.excerpt()).contains("etcd_server_id"));
    }
  }
}
