package dev.mainstay.operator.etcd.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.quorum.Round;
import dev.mainstay.operator.etcd.quorum.SplitRounds;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link SplitRounds} explains the letters. */
class ExclusionsTest {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);
  private final Exclusions exclusions = new Exclusions(nanos::get);

  @ParameterizedTest(name = "{0} for {1} s")
  @CsvSource(
      textBlock =
          """
          # THEN, SECONDS, EXCLUDED
          AAB,    600,     cp-3
          aaB,    20,      cp-3
          AA-,    20,      cp-3
          aaB,    40,
          AA-,    40,      ''
          AAA,    40,      ''
          """)
  void exclusionOutlastsAnElectionAndEndsWithItsProof(String then, int seconds, String excluded) {
    // Given
    observe("AAB");

    // When
    for (int i = 0; i < seconds / INTERVAL.toSeconds(); i++) {
      nanos.addAndGet(INTERVAL.toNanos());
      observe(then);
    }

    // Then
    assertThat(exclusions.current().map(nodes -> String.join(" ", nodes.names())))
        .isEqualTo(Optional.ofNullable(excluded));
  }

  private void observe(String members) {
    Round round = SplitRounds.of(members);
    exclusions.observed(round.nodes(), round.answers(), INTERVAL);
  }
}
