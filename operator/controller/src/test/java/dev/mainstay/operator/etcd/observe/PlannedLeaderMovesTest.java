package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.drain.io.GuardSamples;
import dev.mainstay.operator.etcd.quorum.Concern;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.status.Layout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica learns of the moves from the status alone, so it does not matter which one leads. */
class PlannedLeaderMovesTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          MOVES, TERMS_EACH, HOURS_AGO, ELECTIONS, CHURN
          6,     1,          0,         0,         false
          6,     1,          0,         3,         false
          6,     1,          0,         4,         true
          4,     2,          0,         0,         true
          4,     1,          2,         0,         true
          """)
  void onlyOtherChangesAreChurn(int moves, int terms, int hoursAgo, int elections, boolean churn) {
    // Given
    SimulatedEtcd etcd = SimulatedEtcd.withDown(3, 0);
    Instant asked = Objects.requireNonNull(etcd.rounds(2).time()).minus(Duration.ofHours(hoursAgo));
    GuardStatus status = GuardSamples.AT_REST;

    // When the replica sees each change before it reads of the move
    for (int i = 0; i < moves + elections; i++) {
      long term = etcd.term;
      etcd.term += terms;
      etcd.round(30, rules(status));
      status = i < moves ? status.withLeaderMove(term, asked) : status;
    }

    // Then
    assertThat(etcd.rounds(2, rules(status)).troubles().has(Concern.LEADER_CHURN)).isEqualTo(churn);
  }

  @Test
  void statusKeepsEachOfTheLastMovesOnce() {
    // When
    GuardStatus status = GuardSamples.AT_REST;
    for (int term = 1; term <= 20; term++) {
      status = status.withLeaderMove(term, Instant.EPOCH).withLeaderMove(term, Instant.EPOCH);
    }

    // Then
    assertThat(status.leaderMoves()).hasSize(16).doesNotHaveDuplicates();
    assertThat(status.leaderMoves().getLast().term()).isEqualTo(20);
  }

  private static Rules rules(GuardStatus status) {
    return new EtcdTargets(
            "main",
            2379,
            List.of(),
            true,
            1,
            List.of(),
            Map.of(),
            0,
            false,
            false,
            List.of(),
            Layout.OTHER,
            0,
            status.leaderMoves(),
            false)
        .seenWith(true, Layout.KUBEADM)
        .rules(Rules.DEFAULT_HOLD);
  }
}
