package dev.mainstay.operator.protocol.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollPhaseTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          BEAT,    NOW,                      PAUSE MS
          AGENT,   2026-12-24T10:00:00.000Z, 1000
          AGENT,   2026-12-24T10:00:00.300Z, 700
          AGENT,   2026-12-24T10:00:00.999Z, 1001
          REPLICA, 2026-12-24T10:00:00.300Z, 708
          AGENT,   1969-12-31T23:59:59.300Z, 700
          """)
  void pauseEndsAtSameMomentOfEachSecond(PollPhase beat, Instant now, long pause) {
    assertThat(beat.after(now)).hasMillis(pause);
  }
}
