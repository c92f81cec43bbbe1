package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.TestTime;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.quorum.Answer;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The process is frozen while a round waits for answers, as with SIGSTOP or a paused machine. */
class FrozenRoundTest {
  private static final Instant START = Instant.parse("2026-11-21T10:00:00Z");

  private final TestTime time = new TestTime(START);

  @Test
  void answersKeepTimeFromBeforeFreeze() throws Exception {
    // Given
    var etcd =
        new InstantEtcd(1) {
          @Override
          public ReadProof linearizableRead(URI clientUrl, Duration timeout) {
            time.pass(Duration.ofMinutes(10));
            return ReadProof.ANSWERED;
          }
        };
    var targets = EtcdSamples.targets(2379, etcd.nodes(), List.of());
    var times = ProbeTimes.every(Duration.ofSeconds(2));
    try (var prober =
        new EtcdProber(() -> targets, etcd, MetricsDetour.NONE, time, time::nanos, times)) {
      // When
      prober.round();

      // Then
      EtcdObservation seen = prober.latest().orElseThrow();
      assertThat(seen.answers()).extracting(Answer::read).containsExactly(ReadProof.ANSWERED);
      assertThat(seen.time()).isEqualTo(START);
      assertThat(seen.nanos()).isZero();
      assertThat(seen.view().lastProven()).isEqualTo(START);
      assertThat(time.instant()).isEqualTo(START.plus(Duration.ofMinutes(10)));
    }
  }
}
