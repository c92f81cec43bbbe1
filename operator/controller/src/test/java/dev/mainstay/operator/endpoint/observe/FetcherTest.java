package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import dev.mainstay.operator.endpoint.LocalServer;
import dev.mainstay.operator.endpoint.LocalServer.Page;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FetcherTest {
  private final Fetcher fetcher =
      new Fetcher(new ObjectMapper(), () -> "t", System::nanoTime, Duration.ofMinutes(1));

  /** Ports of the fetcher's connections. */
  private final Set<Integer> clients = ConcurrentHashMap.newKeySet();

  @AutoClose private LocalServer server = new LocalServer(0, "/page", this::answer);

  @Test
  void requestsShareConnection() {
    // When
    for (int i = 0; i < 5; i++) {
      readPage();
    }

    // Then
    assertThat(clients).hasSize(1);
  }

  @Test
  void restartedServerAnswersFirstRequest() {
    // Given
    readPage();
    int port = server.port();
    server.close();

    // When
    server = new LocalServer(port, "/page", this::answer);

    // Then
    readPage();
    assertThat(clients).hasSizeGreaterThan(1);
  }

  @Test
  void errorPageIsNoAnswer() {
    assertThat(fetcher.text(ip("127.0.0.1"), server.port(), "/missing")).isEmpty();
  }

  private void readPage() {
    assertThat(fetcher.text(ip("127.0.0.1"), server.port(), "/page")).contains("grün");
  }

  private Page answer(HttpExchange request) {
    clients.add(request.getRemoteAddress().getPort());
    return new Page(200, "grün");
  }
}
