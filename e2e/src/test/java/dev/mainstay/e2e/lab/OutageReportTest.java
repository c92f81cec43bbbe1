package dev.mainstay.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.OutageReport.Attempt;
import dev.mainstay.e2e.lab.OutageReport.Failure;
import dev.mainstay.e2e.lab.OutageReport.Outage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageReportTest {
  private static final Instant BEGIN = Instant.parse("2026-11-21T10:00:00Z");
  private static final int PACE_MILLIS = 20;

  @Test
  void answerAfterTheLimitDoesNotSplitAnOutage() {
    // Given
    Duration limit = Duration.ofSeconds(1);
    Instant start = Instant.EPOCH;
    List<Attempt> attempts =
        List.of(
            new Attempt(start, limit, Failure.TIMEOUT, false),
            new Attempt(start.plusMillis(20), limit.plusMillis(9), null, false),
            new Attempt(start.plusMillis(40), limit, Failure.TIMEOUT, false),
            new Attempt(start.plusMillis(60), limit.minusMillis(1), null, true));

    // When
    OutageReport report = OutageReport.of(attempts.stream().map(a -> a.within(limit)).toList(), 0);

    // Then
    assertThat(report.outages()).hasSize(1);
    assertThat(report.longestOutageMillis()).isEqualTo(60);
  }

  @ParameterizedTest(name = "{0}: {3}")
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      textBlock =
          """
          # attempts | failed | longest | windows (start+length, ! = not over)
          ......     | 0      | 0       | -
          ..x...     | 1      | 20      | 40+20
          ..xxx.     | 3      | 60      | 40+60
          xx....     | 2      | 40      | 0+40
          .x.xx.     | 3      | 40      | 20+20 60+40
          ...xxx     | 3      | 40      | 60+40!
          .x.x.x     | 3      | 20      | 20+20 60+20 100+0!
          xxxxxx     | 6      | 100     | 0+100!
          """)
  void outageLastsFromFirstFailureToNextSuccess(
      String attempts, int failed, long longest, String windows) {
    // Given
    List<Attempt> seen = attempts(attempts);

    // When
    OutageReport report = OutageReport.of(seen, 0);

    // Then
    assertThat(report.requests()).isEqualTo(attempts.length());
    assertThat(report.failed()).isEqualTo(failed);
    assertThat(report.longestOutageMillis()).isEqualTo(longest);
    assertThat(text(report.outages())).isEqualTo(windows == null ? "" : windows);
  }

  @ParameterizedTest(name = "began {0} ms, ended {1} ms after the move, late {2}: in hand {3}")
  @CsvSource({
    "-100, 5, 0, true", // open during the move
    "-100, -30, 0, false", // ended before the move
    "30, 40, 0, false", // started after the move
    "30, 40, 20, true", // within the probe's lateness
    "19, 40, 0, true"
  })
  void moveExplainsOnlyFailuresOfOpenConnections(int began, int ended, long late, boolean inHand) {
    // Given
    Instant move = BEGIN.plusSeconds(1);
    var failed =
        new Attempt(
            move.plusMillis(began), Duration.ofMillis((long) ended - began), Failure.RESET, true);

    // When
    OutageReport report = OutageReport.of(List.of(failed), late);

    // Then
    assertThat(report.notInHandAt(List.of(move)).isEmpty()).isEqualTo(inHand);
    assertThat(report.notInHandAt(List.of())).containsExactly(failed);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          ATTEMPTS,   LEAD MS
          ......,     0
          .xxx.,      0
          .cccxx.,    60
          .cxcxc.,    20
          .xxccc.,    0
          .c.ccxx.,   40
          .x.ccc.x.,  0
          .ccx,       40
          """)
  void leadEndsWithFirstConnectionThatIsNotAccepted(String attempts, long lead) {
    assertThat(OutageReport.of(attempts(attempts), 0).leadMillis()).isEqualTo(lead);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          OUTAGE, LEAD, LATE, REPORTED, CONFIRMED
          400,    0,    0,    320,      true
          400,    0,    0,    319,      false
          500,    140,  0,    300,      true
          500,    140,  0,    601,      false
          500,    0,    100,  700,      true
          1000,   900,  0,    500,      true
          1000,   900,  0,    499,      false
          400,    0,    5000, 0,        false
          400,    0,    5000, 781,      false
          """)
  void toleranceForAReportedOutageHasALimit(
      int outage, int lead, int late, int reported, boolean confirmed) {
    // Given
    String attempts = "." + "c".repeat(lead / 20) + "x".repeat((outage - lead) / 20) + ".";

    // Then
    assertThat(OutageReport.of(attempts(attempts), late).confirms(reported)).isEqualTo(confirmed);
  }

  @RepeatedTest(20)
  void orderOfAttemptsDoesNotMatter(RepetitionInfo round) {
    // Given
    List<Attempt> shuffled = new ArrayList<>(attempts("..xx.x..xxx"));
    Collections.shuffle(shuffled, new Random(round.getCurrentRepetition()));

    // When
    OutageReport report = OutageReport.of(shuffled, 0);

    // Then
    assertThat(text(report.outages()))
        .as("seed %d", round.getCurrentRepetition())
        .isEqualTo("40+40 100+20 160+40!");
  }

  /** '.' succeeds, 'x' gets no connection, and 'c' gets a connection but no answer. */
  private static List<Attempt> attempts(String marks) {
    List<Attempt> attempts = new ArrayList<>();
    for (int i = 0; i < marks.length(); i++) {
      attempts.add(
          new Attempt(
              BEGIN.plusMillis((long) i * PACE_MILLIS),
              Duration.ofMillis(1),
              marks.charAt(i) == '.' ? null : Failure.TIMEOUT,
              marks.charAt(i) != 'x'));
    }
    return attempts;
  }

  private static String text(List<Outage> outages) {
    return outages.stream()
        .map(
            o ->
                Duration.between(BEGIN, o.start()).toMillis()
                    + "+"
                    + o.millis()
                    + (o.over() ? "" : "!"))
        .collect(Collectors.joining(" "));
  }
}
