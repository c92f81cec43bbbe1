package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.token.StatusToken;
import dev.mainstay.operator.token.StatusToken.Phase;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpPagesTest {
  private final HttpClient http = HttpClient.newHttpClient();
  private HttpPages pages;

  @BeforeEach
  void start() throws IOException {
    pages =
        new HttpPages(
                new InetSocketAddress(0),
                Executors.newVirtualThreadPerTaskExecutor(),
                new ObjectMapper(),
                () -> new StatusToken("t", "u", Phase.RETIRING, Instant.EPOCH),
                "mainstay-system")
            .check("/healthz", () -> true)
            .text("/metrics", () -> "m")
            .json("/status", () -> "s");
  }

  @AfterEach
  void stop() {
    pages.close();
  }

  @Test
  void localClientNeedsNoToken() throws Exception {
    assertThat(code("127.0.0.1", "/status", null)).isEqualTo(200);
    assertThat(code("127.0.0.1", "/metrics", null)).isEqualTo(200);
  }

  @Test
  void remoteClientNeedsTokenExceptForHealthChecks() throws Exception {
    // Given
    String host = remoteHost();

    // Then
    assertThat(code(host, "/healthz", null)).isEqualTo(200);
    assertThat(code(host, "/status", null)).isEqualTo(401);
    assertThat(code(host, "/metrics", "Bearer wrong")).isEqualTo(401);
    assertThat(code(host, "/metrics", "Bearer t")).isEqualTo(200);
    assertThat(code(host, "/status", "Bearer u")).isEqualTo(200);
  }

  @Test
  void browserIsAskedForTokenAndToldTheWayWithoutIt() throws Exception {
    // When
    HttpResponse<String> refusal = get(remoteHost(), "/status", basic("anyone:wrong"));

    // Then
    assertThat(refusal.statusCode()).isEqualTo(401);
    assertThat(refusal.headers().allValues("WWW-Authenticate"))
        .contains("Basic realm=\"Mainstay\"");
    assertThat(refusal.body())
        .contains(
            "mainstay-status-token",
            "ssh -L %1$d:127.0.0.1:%1$d NODE".formatted(pages.address().getPort()));
    assertThat(code(remoteHost(), "/status", basic("anyone:t"))).isEqualTo(200);
  }

  private static String basic(String credentials) {
    return "Basic "
        + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
  }

  private static String remoteHost() throws IOException {
    Optional<InetAddress> address = address();
    assumeTrue(address.isPresent(), "no IPv4 address besides loopback");
    return address.get().getHostAddress();
  }

  private int code(String host, String path, String authorization) throws Exception {
    return get(host, path, authorization).statusCode();
  }

  private HttpResponse<String> get(String host, String path, String authorization)
      throws Exception {
    var request =
        HttpRequest.newBuilder(
            URI.create("http://" + host + ":" + pages.address().getPort() + path));
    if (authorization != null) {
      request.header("Authorization", authorization);
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static Optional<InetAddress> address() throws IOException {
    return Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
        .flatMap(nic -> Collections.list(nic.getInetAddresses()).stream())
        .filter(a -> a instanceof Inet4Address && !a.isLoopbackAddress())
        .findFirst();
  }
}
