package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A backup does not stop a drain, and a drain makes no backup fail. */
class BackupDrainTest {
  private final BackedUpCluster cluster = new BackedUpCluster();

  @Test
  void podHasAController() {
    // When
    cluster.step();

    // Then
    assertThat(cluster.pods.pod.getMetadata().getOwnerReferences())
        .extracting(OwnerReference::getController)
        .containsExactly(true);
  }

  @Test
  void cordonedNodeIsAvoided() {
    // Given
    cluster.prober.sim.cordoned.add(1);

    // When, Then
    assertThat(cluster.minutes(20).pods.backups())
        .extracting(Task::node)
        .containsExactly("cp-3", "cp-3");
  }

  @Test
  void backupsGoOnWhenAllNodesAreCordoned() {
    // Given
    cluster.prober.sim.cordoned.addAll(List.of(0, 1, 2));

    // When, Then
    assertThat(cluster.minutes(2).pods.backups())
        .extracting(Task::node)
        .containsExactly("cp-2", "cp-3");
  }

  @Test
  void evictedBackupIsRepeatedOnAnotherNode() {
    // Given
    cluster.request = "now";
    cluster.step();

    // When
    drainDuring("take");

    // Then
    assertThat(cluster.status().request()).isNull();
    assertThat(cluster.minutes(1).status().request()).isEqualTo("now");
    assertThat(cluster.status().last().node()).isEqualTo("cp-3");
    assertThat(cluster.warnings).isEmpty();
  }

  @Test
  void backupCountsThoughItsUploadIsEvicted() {
    // Given
    cluster.withStore("bucket").pods.slowUpload = true;
    cluster.step();
    cluster.step();
    cluster.pods.slowUpload = false;

    // When
    drainDuring("send");

    // Then
    assertThat(cluster.status().last().node()).isEqualTo("cp-2");
    assertThat(cluster.minutes(1).status().offsite()).isNotNull();
    assertThat(cluster.warnings).isEmpty();
  }

  private void drainDuring(String container) {
    cluster.prober.sim.cordoned.add(1);
    Pod pod = cluster.pods.pod;
    pod.getMetadata().setDeletionTimestamp(cluster.prober.time.instant().toString());
    pod.setStatus(
        new PodStatusBuilder(pod.getStatus())
            .withPhase("Failed")
            .addToContainerStatuses(FakeBackupPods.ended(container, 143, ""))
            .build());
    cluster.step();
  }
}
