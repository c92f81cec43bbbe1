package dev.mainstay.operator.runtime.pages;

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
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpPagesTest {
  private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private HttpPages pages;

  @BeforeEach
  void start() throws IOException {
    pages =
        pages(new StatusToken("t", "u", Phase.RETIRING, Instant.EPOCH))
            .check("/healthz", () -> true)
            .text("/metrics", () -> "m")
            .json("/status", () -> "s");
  }

  @Test
  void localClientNeedsNoToken() throws Exception {
    assertThat(code("127.0.0.1", "/status", null)).isEqualTo(200);
    assertThat(code("127.0.0.1", "/metrics", null)).isEqualTo(200);
  }

  @Test
  void localClientNeedsNoTokenOverIpv6() throws Exception {
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "no IPv6");
    assertThat(code("[::1]", "/status", null)).isEqualTo(200);
  }

  /** The kubelet and the node's agents ask from 127.0.0.1. Other addresses stand for machines. */
  @ParameterizedTest(name = "from {0} addresses")
  @ValueSource(ints = {1, 150})
  void kubeletIsAnsweredWhileOthersKeepIdleConnections(int machines) throws Exception {
    List<Socket> open = new ArrayList<>();
    try {
      // Given
      for (int i = 0; i < 1500; i++) {
        open.add(connect("127.0.1." + (i % machines + 1)));
      }
      // Each of eight agents keeps two connections.
      for (int i = 0; i < 16; i++) {
        open.add(connect("127.0.0.1"));
      }

      // When
      Socket kubelet = connect("127.0.0.1");
      open.add(kubelet);
      kubelet
          .getOutputStream()
          .write("GET /healthz HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

      // Then
      assertThat(kubelet.getInputStream())
          .asString(StandardCharsets.US_ASCII)
          .startsWith("HTTP/1.1 200");
    } finally {
      for (Socket socket : open) {
        socket.close();
      }
    }
  }

  private Socket connect(String from) throws IOException {
    return new Socket(
        InetAddress.ofLiteral("127.0.0.1"), pages.port(), InetAddress.ofLiteral(from), 0);
  }

  @Test
  void failingPageIsAnError() throws Exception {
    pages.json("/broken", Object::new);

    assertThat(code("127.0.0.1", "/broken", null)).isEqualTo(500);
  }

  @Test
  void onlyGetIsAllowed() throws Exception {
    // Given
    URI uri = URI.create("http://127.0.0.1:" + pages.port() + "/status");

    // When
    var answer =
        http.send(
            HttpRequest.newBuilder(uri).DELETE().build(), HttpResponse.BodyHandlers.ofString());

    // Then
    assertThat(answer.statusCode()).isEqualTo(405);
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
            "mainstay-status-token", "ssh -L %1$d:127.0.0.1:%1$d NODE".formatted(pages.port()));
    assertThat(code(remoteHost(), "/status", basic("anyone:t"))).isEqualTo(200);
  }

  @ParameterizedTest(name = "{0} with Accept: {1} is {2} {3}")
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          PATH    | ACCEPT                       | CODE | TYPE
          /status | */*                          | 200  | application/json
          /status | application/json             | 200  | application/json
          /status | text/plain                   | 200  | text/plain; charset=utf-8
          /status | text/plain, application/json | 200  | application/json
          /       | */*                          | 200  | text/plain; charset=utf-8
          /       | text/html, */*;q=0.8         | 200  | text/html; charset=utf-8
          /else   | */*                          | 404  | text/plain; charset=utf-8
          """)
  void clientGetsWhatItAccepts(String path, String accept, int code, String type) throws Exception {
    // Given
    try (var reports = pages(StatusToken.NONE)) {
      reports.report(
          "/status",
          () -> Map.of("state", "Healthy"),
          () -> "etcd main: Healthy\n",
          () -> "<p>Healthy</p>\n");
      URI uri = URI.create("http://127.0.0.1:" + reports.port() + path);
      HttpRequest request = HttpRequest.newBuilder(uri).header("Accept", accept).build();

      // When
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());

      // Then
      assertThat(answer.statusCode()).isEqualTo(code);
      assertThat(answer.headers().firstValue("Content-Type")).hasValue(type);
      if (code == 200) {
        assertThat(answer.body()).contains("Healthy").endsWith("\n");
      }
    }
  }

  private static HttpPages pages(StatusToken token) throws IOException {
    return new HttpPages(
        new InetSocketAddress(0), new ObjectMapper(), () -> token, "mainstay-system");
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
    var request = HttpRequest.newBuilder(URI.create("http://" + host + ":" + pages.port() + path));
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
