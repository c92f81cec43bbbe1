package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Another program may answer instead of a node and never end its answer. */
class EndlessAnswerTest {
  private static final String HEAD = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n";

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  @AutoClose private ServerSocket server;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  }

  @Test
  void answerLargerThanOneMegabyteIsRefused() {
    // Given
    var text = new AtomicReference<>("a");
    answer(
        () -> "Content-Length: %d\r\n\r\n\"%s\"".formatted(text.get().length() + 2, text.get()),
        Duration.ZERO,
        1);
    var fetcher =
        new Fetcher(new ObjectMapper(), () -> "t", System::nanoTime, Duration.ofMinutes(1));
    await().atMost(Duration.ofMinutes(1)).until(() -> read(fetcher).isPresent());

    // When
    text.set("a".repeat(1 << 20));

    // Then
    assertThat(read(fetcher)).isEmpty();
  }

  @Test
  void proberContinuesWhenAnswerArrivesByteByByte() {
    // Given
    answer(() -> "\r\na", Duration.ofMillis(100), Integer.MAX_VALUE);
    try (var prober =
        new VipProber(
            ip("127.0.0.1"),
            server.getLocalPort(),
            () -> new Viewpoint("cp-1", List.of()),
            threads,
            Clock.systemUTC(),
            System::nanoTime,
            transition -> {},
            () -> {})) {

      // When, Then
      await().atMost(Duration.ofSeconds(20)).until(() -> prober.view().lastAttempt() != null);
    }
  }

  private Optional<String> read(Fetcher fetcher) {
    return fetcher.text(ip("127.0.0.1"), server.getLocalPort(), "/status");
  }

  private void answer(Supplier<String> part, Duration pause, int times) {
    threads.execute(
        () -> {
          while (!server.isClosed()) {
            try {
              Socket connection = server.accept();
              threads.execute(() -> answer(connection, part.get(), pause, times));
            } catch (IOException e) {
              return;
            }
          }
        });
  }

  private static void answer(Socket connection, String part, Duration pause, int times) {
    try (connection) {
      OutputStream out = connection.getOutputStream();
      out.write(HEAD.getBytes(StandardCharsets.US_ASCII));
      for (int i = 0; i < times; i++) {
        out.write(part.getBytes(StandardCharsets.US_ASCII));
        Thread.sleep(pause);
      }
      // If the request is not read first, closing resets the connection.
      connection.shutdownOutput();
      var _ = connection.getInputStream().readAllBytes();
    } catch (IOException | InterruptedException e) {
      // the reader closed the connection
    }
  }
}
