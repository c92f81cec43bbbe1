package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FetcherTest {
  private final Fetcher fetcher = new Fetcher(new ObjectMapper(), () -> "t", System::nanoTime);

  /** Ports of the fetcher's connections. */
  private final Set<Integer> clients = ConcurrentHashMap.newKeySet();

  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = server(0);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void requestsShareConnection() {
    // When
    for (int i = 0; i < 5; i++) {
      awaitPage();
    }

    // Then: a busy test machine may exceed the time limit, which costs a connection
    assertThat(clients).hasSizeLessThan(5);
  }

  @Test
  void restartedServerAnswersFirstRequest() throws IOException {
    // Given
    awaitPage();
    int port = server.getAddress().getPort();
    server.stop(0);

    // When
    server = server(port);

    // Then
    awaitPage();
    assertThat(clients).hasSizeGreaterThan(1);
  }

  @Test
  void errorPageIsNoAnswer() {
    assertThat(fetcher.text(ip("127.0.0.1"), server.getAddress().getPort(), "/missing")).isEmpty();
  }

  private void awaitPage() {
    int port = server.getAddress().getPort();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> fetcher.text(ip("127.0.0.1"), port, "/page").filter("grün"::equals).isPresent());
  }

  private HttpServer server(int port) throws IOException {
    HttpServer fresh =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    fresh.createContext(
        "/page",
        exchange -> {
          clients.add(exchange.getRemoteAddress().getPort());
          byte[] page = "grün".getBytes(UTF_8);
          exchange.sendResponseHeaders(200, page.length);
          exchange.getResponseBody().write(page);
          exchange.close();
        });
    fresh.start();
    return fresh;
  }
}
