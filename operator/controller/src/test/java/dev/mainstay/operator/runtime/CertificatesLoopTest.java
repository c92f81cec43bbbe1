package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.mainstay.operator.etcd.client.TestTls;
import dev.mainstay.operator.testing.FreePorts;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

@Execution(CONCURRENT)
class CertificatesLoopTest {
  private static final Duration ROUND = Duration.ofSeconds(90);
  private static final String CAUSE = "The etcd client certificate on cp-1 expired at ";

  @Test
  void expiryIsOnTheResourceAndWithoutTheApiOnThePage(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      TestTls.place(folder.resolve("etcd"), "ca", "expired", "expired");

      // When
      loop.start();

      // Then
      loop.awaitCondition(ENDPOINTS, "CertificatesValid", "False CertificateExpired");
      loop.eventually(
          () ->
              assertThat(loop.events())
                  .contains("Warning ControlPlaneEndpoint CertificateExpired"));
      loop.eventually(() -> assertThat(loop.keptTargets().nodeAddresses()).containsKey("cp-1"));

      // When: a new replica trusts no API server, as after the expiry of their certificates
      Path other = Files.createDirectory(folder.resolve("other"));
      TestTls.place(other, "other-ca", "client", "client");
      int port = FreePorts.next();
      loop.restart(
          Map.of(
              "KUBERNETES_CERTS_CA_FILE",
              other.resolve("ca.crt").toString(),
              "MAINSTAY_HTTP_PORT",
              String.valueOf(port)));

      // Then
      loop.skip(
          ROUND,
          () -> {
            assertThat(page(port, "/", "text/plain"))
                .containsSubsequence(
                    "OUTAGE: Certificates have expired.",
                    "This node cannot reach the API.",
                    "CERTIFICATES HAVE EXPIRED",
                    CAUSE,
                    "VIRTUAL IP",
                    "cluster's CA on cp-1",
                    "etcd CA on cp-1")
                .containsPattern("API server's certificate on cp-1 +21\\d\\d-");
            assertThat(page(port, "/", "text/html"))
                .contains("<h1 class=\"bad\">OUTAGE: Certificates have expired.");
            assertThat(page(port, "/status", "application/json"))
                .contains("ETCD_CLIENT", "notAfter");
          });
    }
  }

  /** The page, or why there is none. */
  static String page(int port, String path, String type) {
    try {
      var request =
          URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
      request.setRequestProperty("Accept", type);
      request.setReadTimeout(30_000);
      try (var body = request.getInputStream()) {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      return e.toString();
    }
  }
}
