package dev.mainstay.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndingTest {
  private static final String ERROR = "httputil: ReverseProxy read error during body copy: ";
  private static final Map<String, String> LINES =
      Map.of(
          "ping",
          "http2: Transport sending health check",
          "pong",
          "http2: Transport health check success",
          "data",
          "http2: Transport received DATA stream=3 len=412",
          "reset",
          ERROR + "read tcp 10.244.31.2:4242->172.30.0.100:6443: read: connection reset by peer",
          "lost",
          ERROR + "http2: client connection lost",
          "eof",
          ERROR + "unexpected EOF");

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          LOG,              ENDING
          data reset,       RESET
          ping pong reset,  RESET
          reset ping lost,  RESET
          ping reset,       PING
          ping data reset,  PING
          ping lost,        PING
          lost,             PING
          eof reset,        CLOSED
          data,             CLOSED
          """)
  void resetThatAnswersThePingCountsAsPing(String log, Ending ending) {
    // Given
    List<String> lines = Arrays.stream(log.split(" ")).map(LINES::get).toList();

    // When, Then
    assertThat(Ending.of(lines)).isEqualTo(ending);
  }
}
