package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import dev.mainstay.operator.endpoint.LocalServer;
import dev.mainstay.operator.endpoint.LocalServer.Page;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("the code under test has short timeouts")
class FetcherTest {
  private final Fetcher fetcher = new Fetcher(new ObjectMapper(), () -> "t", System::nanoTime);

  /** Ports of the fetcher's connections. */
  private final Set<Integer> clients = ConcurrentHashMap.newKeySet();

  @AutoClose private LocalServer server = new LocalServer(0, "/page", this::answer);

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
  void restartedServerAnswersFirstRequest() {
    // Given
    awaitPage();
    int port = server.port();
    server.close();

    // When
    server = new LocalServer(port, "/page", this::answer);

    // Then
    awaitPage();
    assertThat(clients).hasSizeGreaterThan(1);
  }

  @Test
  void errorPageIsNoAnswer() {
    assertThat(fetcher.text(ip("127.0.0.1"), server.port(), "/missing")).isEmpty();
  }

  private void awaitPage() {
    int port = server.port();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> fetcher.text(ip("127.0.0.1"), port, "/page").filter("grün"::equals).isPresent());
  }

  private Page answer(HttpExchange request) {
    clients.add(request.getRemoteAddress().getPort());
    return new Page(200, "grün");
  }
}
