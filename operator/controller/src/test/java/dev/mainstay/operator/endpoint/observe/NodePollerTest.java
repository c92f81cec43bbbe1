package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodePollerTest {
  private static final String REPORT =
      """
      {"node":"cp-1","agent":{"version":"1","time":"2026-01-01T00:00:00.000Z"},\
      "vrrp":[{"address":"192.0.2.100","interface":"eth0","state":"MASTER","since":"","present":true}]}
      """;

  private final AtomicReference<String> body = new AtomicReference<>(REPORT);
  private final AtomicReference<String> token = new AtomicReference<>("t");
  private HttpServer server;
  private Fetcher fetcher;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] bytes = body.get().getBytes(UTF_8);
          exchange.sendResponseHeaders(200, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    fetcher = new Fetcher(new ObjectMapper(), token::get, System::nanoTime);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private NodePoller poller() {
    return new NodePoller(
        "cp-1",
        ip("127.0.0.1"),
        server.getAddress().getPort(),
        fetcher,
        Clock.systemUTC(),
        () -> {});
  }

  private static void await(NodePoller poller, Predicate<NodeSight> expected)
      throws InterruptedException {
    Instant end = Instant.now().plus(Duration.ofSeconds(20));
    while (!expected.test(poller.sight())) {
      assertThat(Instant.now()).isBefore(end);
      Thread.sleep(20);
    }
  }

  @Test
  void pollerRecoversFromInvalidToken() throws Exception {
    // Given
    token.set("line\nbreak");
    try (NodePoller poller = poller()) {
      await(poller, s -> s.failures() > 0);

      // When
      token.set("t");

      // Then
      await(poller, s -> s.failures() == 0 && s.report() != null);
      assertThat(poller.sight().report().vrrp().getFirst().state()).isEqualTo("MASTER");
    }
  }

  @Test
  void pollerRecoversFromJsonNull() throws Exception {
    // Given
    body.set("null");
    try (NodePoller poller = poller()) {
      await(poller, s -> s.failures() > 0);

      // When
      body.set(REPORT);

      // Then
      await(poller, s -> s.failures() == 0 && s.report() != null);
    }
  }

  @Test
  void answerContainsAgentTimeAndReport() {
    // When
    NodeReport.Answer answer =
        fetcher
            .text(ip("127.0.0.1"), server.getAddress().getPort(), "/status")
            .flatMap(text -> fetcher.parsed(text, NodeReport.Answer.class))
            .orElseThrow();

    // Then
    assertThat(answer.time()).isEqualTo("2026-01-01T00:00:00.000Z");
    assertThat(answer.report().node()).isEqualTo("cp-1");
    assertThat(answer.report().vrrp()).hasSize(1);
  }
}
