package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.TestTime;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.MetricsDetour;
import dev.mainstay.operator.etcd.quorum.RestoreRecordTest;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RestoreRecordReaderTest {
  private static final Duration ROUND = Duration.ofSeconds(2);

  private final TestTime time = new TestTime(SimulatedEtcd.START);
  private @Nullable String value = "";
  private int reads;

  private final InstantEtcd etcd =
      new InstantEtcd(3) {
        @Override
        public String localValue(URI url, String key, Duration timeout) throws EtcdCallException {
          reads++;
          if (value == null) {
            throw new EtcdCallException(Failure.ERROR, "etcdserver: permission denied", null);
          }
          return key.equals("/mainstay.dev/restore") ? value : "";
        }
      };

  @AutoClose
  private final EtcdProber prober =
      new EtcdProber(
          () -> EtcdSamples.targets(2379, etcd.nodes(), List.of()),
          etcd,
          MetricsDetour.NONE,
          time,
          time::nanos,
          ProbeTimes.every(ROUND));

  @Test
  void recordThatIsWrittenAfterTheFirstAnswerIsFound() throws Exception {
    // Given
    rounds(1);

    // When
    value = RestoreRecordTest.RECORD;

    // Then
    assertThat(rounds(1).restore().backup()).isEqualTo("etcd-1");
  }

  @Test
  void idleClusterIsAskedOnceAMinute() throws Exception {
    // Given
    rounds(30);
    reads = 0;

    // When
    rounds(300);

    // Then
    assertThat(reads).isBetween(9, 10);
  }

  @Test
  void etcdThatRefusesTheKeyIsHealthy() throws Exception {
    // Given
    value = null;

    // When, Then
    assertThat(rounds(10).state()).isEqualTo(State.Healthy);
    assertThat(reads).isPositive();
  }

  private TopologyView rounds(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      time.pass(ROUND);
      prober.round();
    }
    return prober.latest().orElseThrow().view();
  }
}
