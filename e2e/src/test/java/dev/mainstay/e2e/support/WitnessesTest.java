package dev.mainstay.e2e.support;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WitnessesTest {
  private static final String SYN = " IP 172.30.0.13.41000 > 172.30.0.100.9443: Flags [S], seq 1\n";
  private static final String NO_STARTS =
      """
      listening on eth0, link-type EN10MB (Ethernet), snapshot length 262144 bytes
      10.050000 IP 172.30.0.13.41000 > 172.30.0.100.9443: Flags [R.], seq 1
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          no connection,        '',                      0
          steady,               9.950 9.975 10.000,      0
          steady and slow,      9.6 9.85 10.1 10.125,    0
          slow and paused,      9.6 9.85 10.25 10.275,   400
          pause over its start, 9.900 10.080 10.100,     180
          pause within it,      10.000 10.025 10.325,    300
          pause before it,      8.9 8.925 8.95 9.99 10.015, 0
          pause after it,       10.990 11.015 12.000,    25
          """)
  void onlyPausesAtTheOutageCount(String name, String seconds, long pause) {
    String capture =
        Stream.of(seconds.split(" "))
            .filter(time -> !time.isEmpty())
            .map(time -> time + SYN + NO_STARTS)
            .collect(joining());

    assertThat(Witnesses.longestPause(capture, 10_000)).as(name).isEqualTo(pause);
  }
}
