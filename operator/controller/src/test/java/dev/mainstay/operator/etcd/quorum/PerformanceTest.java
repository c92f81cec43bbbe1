package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.client.Latency.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PerformanceTest {
  private static final Latency FSYNC = new Latency(Kind.WAL_FSYNC, 0);
  private static final Latency TO_THREE = new Latency(Kind.PEER_ROUND_TRIP, 3);

  private final Pages pages = new Pages(3);

  @Test
  void measurementNeedsTwoPages() {
    // When
    Performance first = pages.took(1, FSYNC, 5).readAll();
    Performance second = pages.took(1, FSYNC, 0.003).readAll();

    // Then: operations before the first page do not count
    assertThat(first.measured(1)).isFalse();
    assertThat(first.p99(1, Kind.WAL_FSYNC)).isEmpty();
    assertThat(second.measured(1)).isTrue();
    assertThat(second.p99(1, Kind.WAL_FSYNC).orElseThrow()).isBetween(0.002, 0.004);
    assertThat(second.p99(2, Kind.WAL_FSYNC)).isEmpty();
    assertThat(second.measured(2)).isTrue();
  }

  @ParameterizedTest(name = "{0}: slow {1}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          MEASUREMENTS,             SLOW
          xxxxx,                    false
          xxxxxx,                   true
          x.x.x.x.x.,               false
          x.xx.x.xx,                true
          xxxxx.....x,              false
          xxxxxx........,           true
          xxxxxx.........,          false
          xxxxxx.........x,         false
          xxxxxx.x.x.x.x.x.x.x.x,   true
          """)
  void verdictChangesOnlyAfterSeveralMeasurements(String measurements, boolean slow) {
    // Given
    Performance seen = pages.readAll();

    // When
    for (int i = 0; i < measurements.length(); i++) {
      seen = pages.took(2, FSYNC, measurements.charAt(i) == 'x' ? 0.9 : 0.009).readAll();
    }

    // Then
    assertThat(seen.slow(2, Kind.WAL_FSYNC)).isEqualTo(slow ? List.of(FSYNC) : List.of());
    assertThat(seen.slow(1, Kind.WAL_FSYNC)).isEmpty();
    assertThat(seen.slow(2, Kind.BACKEND_COMMIT)).isEmpty();
  }

  @ParameterizedTest(name = "{0} of {1} s: slow {2}")
  @CsvSource({
    "WAL_FSYNC,       0.25, false",
    "WAL_FSYNC,       1.0,  true",
    "BACKEND_COMMIT,  0.12, false",
    "BACKEND_COMMIT,  0.5,  true",
    "PEER_ROUND_TRIP, 0.12, false",
    "PEER_ROUND_TRIP, 0.25, true",
    "PEER_ROUND_TRIP, 9,    true",
  })
  void limitsAreThoseOfEtcdAlerts(Kind kind, double seconds, boolean slow) {
    // When
    Performance seen = Pages.slow(3, 1, kind, seconds);

    // Then
    assertThat(!seen.slow(1, kind).isEmpty()).isEqualTo(slow);
  }

  /**
   * Milliseconds of etcd's two probers in each measurement. The first three rows were recorded with
   * etcd 3.6 on loopback; 9999 stands for its last bucket.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          CASE,            EVER SLOW, ROUND TRIPS
          after power off, false,     1638/9999 1638/9999 819/3277 410/1638 205/410 205/205 102/205
          after a freeze,  false,     9999/9999 9999/9999 1638/1638 819/819 410/410 51/205 51/102
          busy node,       false,     26/205 26/410 51/819 102/819 102/1638 102/1638 102/819
          slow network,    true,      205/819 205/819 205/819 205/819 205/819 205/819
          varying network, true,      410/819 205/819 410/819 205/410 205/819 819/819 410/819 410/819 819/819
          """)
  void onlyRoundTripsThatStaySlowCount(String name, boolean everSlow, String roundTrips) {
    // Given
    pages.readAll();
    boolean slow = false;

    // When
    for (String measurement : roundTrips.split(" ", -1)) {
      for (String millis : measurement.split("/", -1)) {
        pages.took(1, TO_THREE, Integer.parseInt(millis) / 1000.0);
      }
      slow |= !pages.readAll().slow(1, Kind.PEER_ROUND_TRIP).isEmpty();
    }

    // Then
    assertThat(slow).as(name).isEqualTo(everSlow);
  }

  @Test
  void repeatedRoundTripToAnAbsentMemberDoesNotCount() {
    // Given
    Performance seen = pages.readAll();

    // When
    for (int i = 0; i < Rules.MEASUREMENTS; i++) {
      seen = pages.took(1, TO_THREE, 0.4).read(1, 2);
    }

    // Then
    assertThat(seen.slow(1, Kind.PEER_ROUND_TRIP)).isEmpty();
    assertThat(seen.p99(1, Kind.PEER_ROUND_TRIP)).isEmpty();
  }

  @Test
  void onlySlowConnectionIsNamed() {
    // Given
    Performance seen = pages.readAll();

    // When
    for (int i = 0; i < Rules.MEASUREMENTS; i++) {
      seen = pages.took(1, TO_THREE, 1).took(2, TO_THREE, 1).readAll();
    }

    // Then
    assertThat(seen.slow(1, Kind.PEER_ROUND_TRIP)).containsExactly(TO_THREE);
    assertThat(seen.slow(2, Kind.PEER_ROUND_TRIP)).containsExactly(TO_THREE);
    assertThat(seen.slow(3, Kind.PEER_ROUND_TRIP)).isEmpty();
    assertThat(seen.p99(1, Kind.PEER_ROUND_TRIP).orElseThrow()).isGreaterThan(0.5);
  }

  @Test
  void restartedMemberCountsOnlyNewOperations() {
    // Given
    pages.took(1, FSYNC, 0.9).readAll();
    pages.took(1, FSYNC, 0.9).readAll();

    // When
    Performance seen = pages.restart(1).took(1, FSYNC, 0.003).readAll();

    // Then
    assertThat(seen.p99(1, Kind.WAL_FSYNC).orElseThrow()).isLessThan(0.004);
  }

  @Test
  void oneMissingPageIsToleratedAndThreeAreNot() {
    // Given
    pages.readAll();
    pages.readAll();

    // When
    Performance missed = pages.read(1, 2);
    pages.read(1, 2);
    pages.read(1, 2);
    Performance forgotten = pages.read(1, 2);
    Performance back = pages.readAll();

    // Then
    assertThat(missed.measured(3)).isTrue();
    assertThat(forgotten.measured(3)).isFalse();
    assertThat(forgotten.measured(1)).isTrue();
    assertThat(back.measured(3)).as("one page alone").isFalse();
  }

  @Test
  void verdictsDoNotDependOnExactNumbers() {
    // Given
    pages.readAll();

    // When
    Performance before = pages.took(1, FSYNC, 0.003).readAll();
    Performance after = pages.took(1, FSYNC, 0.05).took(2, FSYNC, 0.9).readAll();

    // Then
    assertThat(after).isNotEqualTo(before);
    assertThat(after.verdicts()).isEqualTo(before.verdicts());
  }
}
