package dev.mainstay.operator.agent.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.http.Page;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prometheus gets the metrics of HAProxy as they are. */
class LoadBalancerPageTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          answer                                                                      | code | body
          HTTP/1.1 200 OK~~up 1                                                       | 200  | up 1
          HTTP/1.1 200 OK~Transfer-Encoding: chunked~~4~up 1~6~ down ~0~~             | 200  | 'up 1 down '
          HTTP/1.1 200 OK~transfer-encoding: chunked~~ff~cut                          | 200  | cut
          HTTP/1.1 200 OK~transfer-encoding: chunked~~7fffffff~cut                    | 200  | cut
          HTTP/1.1 200 OK~transfer-encoding: chunked~~2~up~-1~x                       | 200  | up
          HTTP/1.1 503 Service Unavailable~~                                          | 503  | 'this load balancer has no metrics '
          nonsense                                                                    | 503  | 'this load balancer has no metrics '
          """)
  void answerIsPassedOn(String answer, int code, String body) throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      // Given
      CompletableFuture<Void> served = CompletableFuture.runAsync(() -> serve(server, answer));

      // When
      Page page = new LoadBalancerPage(server.getLocalPort(), () -> 0).get();

      // Then
      served.join();
      assertThat(page.code()).isEqualTo(code);
      assertThat(page.body().replace('\n', ' ')).isEqualTo(body);
    }
  }

  @ParameterizedTest(name = "{0} bytes, and {1} ms for each read")
  @CsvSource({"1048577, 0", "100000, 4000"})
  void tooLargeOrTricklingAnswerIsGivenUp(int bytes, int millis) throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      // Given
      var clock = new AtomicLong();
      var _ =
          CompletableFuture.runAsync(() -> serve(server, "HTTP/1.1 200 OK~~" + "x".repeat(bytes)));

      // When
      Page page = new LoadBalancerPage(server.getLocalPort(), () -> clock.addAndGet(millis)).get();

      // Then
      assertThat(page.code()).isEqualTo(503);
      assertThat(page.body()).startsWith("this load balancer does not answer");
    }
  }

  private static void serve(ServerSocket server, String answer) {
    try (var client = server.accept()) {
      client.getInputStream().readNBytes(25); // the whole request
      client
          .getOutputStream()
          .write(answer.replace("~", "\r\n").getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
