package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.observe.NodeObservation.Heartbeat;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatTest {
  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final NodeReport REPORT =
      EndpointSamples.report(
          "cp-1", new NodeReport.Vrrp(ip("192.0.2.100"), "eth0", "MASTER", null, true));

  /**
   * Each word is one answer. It consists of the agent's time (a dash for none) and the second at
   * which the answer arrived.
   */
  private static NodeObservation after(String answers) {
    var observation = new NodeObservation("cp-1", null, null, 0);
    Heartbeat agent = Heartbeat.NONE;
    for (String answer : answers.split(" ", -1)) {
      String time = answer.substring(0, 1);
      Instant at = T0.plusSeconds(Long.parseLong(answer.substring(1)));
      agent = agent.next(time.equals("-") ? null : time, at);
      observation = observation.answered(REPORT, agent, at);
    }
    return observation;
  }

  @ParameterizedTest(name = "{0}: silent {1}")
  @CsvSource({
    "a0, false",
    "a0 b1 c2 d3 e4 f5 g6, false",
    "a0 a1 a2 a3 a4 a5 a6, false",
    "a0 a1 a2 a3 a4 a5 a6 a7, true",
    "a0 a8, false", // this replica was delayed
    "a0 a8 a9, true",
    "a0 a1 a2 a3 a4 a5 a6 a7 b8, false",
    "a0 b5 b6 b7, false",
    "z0 a8 b9, false", // a clock that was set back also gives a new time
    "-0 -3 -6 -9, false" // an agent that does not say
  })
  void agentIsSilentAfterSevenSecondsWithoutNewReport(String answers, boolean silent) {
    // Given
    Instant now = T0.plusSeconds(Long.parseLong(answers.substring(answers.lastIndexOf(' ') + 2)));

    // When
    NodeObservation observation = after(answers);

    // Then
    assertThat(observation.fresh(now).isEmpty()).isEqualTo(silent);
    assertThat(observation.failures() > 0).isEqualTo(silent);
  }

  @Test
  void lastReportOfSilentAgentDoesNotNameHolder() {
    // Given
    var heard = EndpointSamples.view(after("a0 a1 a2 a3 a4 a5 a6"));
    var silent = EndpointSamples.view(after("a0 a1 a2 a3 a4 a5 a6 a7"));

    // Then
    assertThat(heard.holders(T0.plusSeconds(6)).claims()).containsKey(ip("192.0.2.100"));
    assertThat(silent.holders(T0.plusSeconds(7))).isEqualTo(HolderObservation.NOTHING);
  }

  @Test
  void silenceOfAgentIsReportedWithItsStart() {
    // Given
    NodeObservation before = after("a0 a1 a2 a3 a4 a5 a6");

    // When
    NodeObservation now = after("a0 a1 a2 a3 a4 a5 a6 a7");

    // Then
    assertThat(now.differsFrom(before)).isTrue();
    assertThat(now.seen()).isEqualTo(T0);
    assertThat(after("a0 a1 a2 a3 a4 a5 a6 a7 b8").differsFrom(now)).isTrue();
  }
}
