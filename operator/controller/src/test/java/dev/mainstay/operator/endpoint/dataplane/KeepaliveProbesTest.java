package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Applies Linux's rule to HAProxy's timers: the keepalive timer ends a quiet connection if all its
 * probes are unanswered.
 */
class KeepaliveProbesTest {
  /** Of 100 packets, three are lost in each direction. */
  private static final double UNANSWERED = 1 - 0.97 * 0.97;

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          SECTION,             OPTION,   DEAD_PEER_MILLIS, SHARE
          frontend api,        clitcpka, 40000,            1e-6
          backend apiservers,  srvtcpka, 20000,            1e-4
          backend last-resort, srvtcpka, 20000,            1e-4
          """)
  void timersTellPacketLossFromADeadPeer(
      String section, String option, int deadPeerMillis, double share) throws IOException {
    // Given
    String config = Files.readString(Path.of("../golden/haproxy/three-nodes/haproxy.cfg"));
    int start = config.indexOf("\n" + section + "\n");
    String text = config.substring(start, config.indexOf("\n\n", start));
    int idle = millis(text, option + "-idle");
    int interval = millis(text, option + "-intvl");

    // When
    int probes = Integer.parseInt(find(text, option + "-cnt (\\d+)").group(1));

    // Then
    assertThat(text).contains("option " + option).doesNotContainPattern("tcp-ut [1-9]");
    assertThat(Math.pow(UNANSWERED, probes) * 60_000 / idle)
        .as("share of quiet connections that end in a minute")
        .isLessThan(share);
    assertThat(idle + probes * interval).isLessThanOrEqualTo(deadPeerMillis);
  }

  private static int millis(String text, String keyword) {
    MatchResult time = find(text, keyword + " (\\d+)(m?s)");
    return Integer.parseInt(time.group(1)) * (time.group(2).equals("s") ? 1000 : 1);
  }

  private static MatchResult find(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow();
  }
}
