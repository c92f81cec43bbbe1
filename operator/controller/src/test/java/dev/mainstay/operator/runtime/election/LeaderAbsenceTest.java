package dev.mainstay.operator.runtime.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import java.time.Duration;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderAbsenceTest {
  /**
   * One character for each five seconds. A capital: that replica acquires the Lease. r: it is
   * renewed. A dot: it is unchanged. _: it cannot be read. The holders' clocks are wrong and run
   * backwards.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          CASE,                          LEASE,                  TOO LONG
          steady leader,                 Arrrrrrrrrrrrrrr,       false
          25 s without a leader,         Arrr.....,              false
          30 s without a leader,         Arrr......,             true
          reads wait for slow writes,    Arrr._.._.,             true
          Lease cannot be created,       ......,                 true
          late successor,                Arrr.....Brr,           false
          leaders take turns,            ArrrBrCrArBrC,          true
          one leader starts over,        ArrrArArArArA,          true
          steady again,                  Arrr............Brrr,   false
          API is down,                   Arrr________________,   false
          election after the outage,     Arrr____________..Brr,  false
          no election after the outage,  Arrr____________.....,  true
          only this replica was cut off, Arrr____________r,      false
          """)
  void onlyALastingTermCountsAsLeading(String name, String reads, boolean tooLong) {
    // Given
    long now = -7;
    var absence = LeaderAbsence.none(now);
    var time = ZonedDateTime.parse("2001-01-01T00:00:00Z");
    LeaderElectionRecord lease = null;

    // When
    for (int i = 0; i < reads.length(); i++) {
      char read = reads.charAt(i);
      now += Duration.ofSeconds(5).toNanos();
      time = time.minusHours(1);
      if (Character.isUpperCase(read)) {
        lease = new LeaderElectionRecord("pod-" + read, Duration.ofSeconds(6), time, time, 0);
      } else if (read == 'r') {
        lease = lease.toBuilder().renewTime(time).build();
      }
      absence = read == '_' ? absence : absence.next(lease, now);
    }

    // Then
    assertThat(absence.tooLong(now)).as(name).isEqualTo(tooLong);
  }
}
