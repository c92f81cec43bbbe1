package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.BackupSpec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the operator reports that cp-2 has deleted backups for lack of space. */
class ShortenedHistoryTest {
  private final BackedUpCluster cluster = new BackedUpCluster();

  @BeforeEach
  void withTheFieldsOfEveryReleasedCrd() {
    cluster.spec = new BackupSpec(15, 8, null, 0, null, null);
    cluster.pods.shortenedNodes = List.of("cp-2");
  }

  @Test
  void conditionEventAndMetricSaySoWhileTheNodeDoes() {
    // When
    cluster.minutes(20);

    // Then
    assertThat(cluster.condition("BackupCurrent"))
        .startsWith("True HistoryShortened")
        .doesNotContain("failed");
    assertThat(cluster.listed()).contains("history on cp-2", "backup.hostPath");
    assertThat(cluster.warnings).containsExactly("HistoryShortened");
    assertThat(metric()).isOne();
    cluster.pods.shortenedNodes = List.of();
    assertThat(cluster.minutes(31).condition("BackupCurrent")).startsWith("True Succeeded");
    assertThat(metric()).isZero();
  }

  @Test
  void podWithoutAResultDoesNotEndTheReport() {
    // When
    cluster.minutes(3).pods.refusal = "violates PodSecurity";
    cluster.request = "now";

    // Then
    assertThat(cluster.minutes(1).condition("BackupCurrent"))
        .startsWith("False PodNotStarted On node cp-2");
    assertThat(cluster.listed()).contains("history on cp-2");
    assertThat(metric()).isOne();
  }

  private double metric() {
    var registry = new SimpleMeterRegistry();
    new BackupMetrics(registry).show(cluster.status());
    return registry
        .get("mainstay.etcd.backup.history.shortened")
        .tag("node", "cp-2")
        .gauge()
        .value();
  }
}
