package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RefusedDeletionTest {
  @Test
  void stepThatKeepsFailingGivesOneSteadyWarning() {
    // Given
    var cluster = new BackedUpCluster();
    cluster.sameProcess = true;
    cluster.step();
    cluster.pods.refusesDeletion = true;
    assertThatThrownBy(cluster::step).hasMessageContaining("denies");

    // When it is tried again, then
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(cluster::step).hasMessageContaining("denies");
      assertThat(cluster.condition("Ready")).startsWith("True");
      assertThat(cluster.listed()).contains("a webhook denies it");
    }
    assertThat(cluster.warnings).containsExactly("ReconcileFailed");

    // When it works again, then
    cluster.pods.refusesDeletion = false;
    assertThat(cluster.minutes(1).listed()).isEmpty();
  }
}
