package dev.mainstay.operator.etcd.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.repair.SimulatedRounds;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.EtcdReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status of etcd before 3.6.6 tells no quota, but the warnings must come all the same. */
class StorageConditionTest {
  private final SimulatedRounds cluster = SimulatedRounds.ofThree();

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          MIB,  STATUS, METRICS, REASON,         ASSUMED
          1600, 2048,   0,       QUOTA_HIGH,     false
          1600, 8192,   2048,    WITHIN_QUOTA,   false
          1600, -1,     0,       WITHIN_QUOTA,   false
          1600, 0,      8192,    WITHIN_QUOTA,   false
          25,   0,      32,      QUOTA_HIGH,     false
          28,   0,      32,      QUOTA_CRITICAL, false
          100,  0,      0,       QUOTA_UNKNOWN,  true
          1600, 0,      0,       QUOTA_HIGH,     true
          2060, 0,      0,       QUOTA_CRITICAL, true
          4000, 0,      0,       QUOTA_UNKNOWN,  true
          """)
  void quotaComesFromStatusThenMetricsThenDefault(
      long size, long told, long measured, EtcdReason reason, boolean assumed) {
    // Given
    cluster.part(2).space = new Space(size << 20, size << 20, told << 20);
    cluster.part(2).measuredQuota = measured << 20;

    // When
    ConditionResult line = StorageCondition.of(cluster.minutes(1).view());

    // Then
    assertThat(line.reason()).isEqualTo(reason);
    assertThat(line.message().contains("2 GiB")).as(line.message()).isEqualTo(assumed);
  }

  @Test
  void quotaIsKeptWhileMetricsCannotBeRead() {
    // Given
    cluster.part(2).space = new Space(1800L << 20, 1800L << 20, 0);
    cluster.part(2).measuredQuota = 8L << 30;
    cluster.minutes(1);

    // When
    cluster.metrics = false;

    // Then
    assertThat(StorageCondition.of(cluster.minutes(5).view()).reason())
        .isEqualTo(EtcdReason.WITHIN_QUOTA);
  }
}
