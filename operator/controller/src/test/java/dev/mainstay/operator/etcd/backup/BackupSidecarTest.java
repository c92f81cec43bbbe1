package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Containers that a policy engine adds to a backup pod. */
class BackupSidecarTest {
  private final BackedUpCluster cluster = new BackedUpCluster();

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # INIT, RESTART POLICY, GIVEN UP
          false,  ,               false
          true,   Always,         false
          true,   ,               true
          """)
  void failedContainerEndsTheBackupOnlyIfItBlocksThePod(
      boolean init, String restartPolicy, boolean givenUp) {
    // Given
    cluster.step();
    Pod pod = cluster.pods.pod;
    (init ? pod.getSpec().getInitContainers() : pod.getSpec().getContainers())
        .add(new ContainerBuilder().withName("logs").withRestartPolicy(restartPolicy).build());
    var failed = FakeBackupPods.ended("logs", 1, "");
    var status = new PodStatusBuilder().withPhase("Pending");
    pod.setStatus(
        (init ? status.withInitContainerStatuses(failed) : status.withContainerStatuses(failed))
            .build());

    // When
    cluster.step();

    // Then
    assertThat(cluster.pods.pod).isEqualTo(givenUp ? null : pod);
  }
}
