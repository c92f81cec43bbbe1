package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.protocol.backup.PodLayout;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HostPathVolumeSource;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation begins at 2026-11-21T10:00:00Z. */
class OldDataTest {
  private static final String OLD = "/data/etcd/member.before-20261101T000000Z";

  private final BackedUpCluster cluster = new BackedUpCluster();

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      useHeadersInDisplayName = true,
      textBlock =
          """
          REPORTED                            ; DELETES
          /d/member.before-20261120T100000Z   ; /d/member.{before,undone}-*
          /d/member.undone-20261120T100000Z   ; /d/member.{before,undone}-*
          /a b/member.before-20261120T100000Z ; '/a b'/member.{before,undone}-*
          /d/member.before-20261120T101000Z   ;
          /d/member                           ;
          """)
  void warnsAfterADay(String reported, String deletes) {
    // Given
    cluster.pods.oldData.put("cp-1", reported);

    // When
    cluster.minutes(3);

    // Then
    assertThat(cluster.stored.warnings())
        .extracting(warning -> warning.message().replaceFirst(".* rm -rf ", ""))
        .isEqualTo(deletes == null ? List.of() : List.of(deletes));
  }

  @Test
  void warningHasOneEventAndEndsWhenThePodsFindNothing() {
    // Given
    cluster.pods.oldData.put("cp-1", "/data/etcd/member.before-20261120T100500Z");
    cluster.pods.oldData.put("cp-3", "/data/etcd/member.before-20261120T100500Z");

    // When
    List<Warning> warned = cluster.minutes(20).stored.warnings();
    cluster.pods.oldData.clear();
    cluster.minutes(31);

    // Then
    assertThat(warned).extracting(Warning::subject).containsExactly("cp-1, cp-3");
    assertThat(cluster.warnings).containsExactly("OldDataKept");
    assertThat(cluster.lastWarning).contains("on cp-1, cp-3.", "all Secrets");
    assertThat(cluster.stored.warnings()).isEmpty();
  }

  @Test
  void podMountsEtcdsOwnVolumeReadOnlyAndCreatesNoDirectory() {
    // When
    PodSpec pod = cluster.minutes(1).pods.created.getFirst().getSpec();

    // Then
    assertThat(pod.getVolumes())
        .extracting(volume -> volume.getHostPath())
        .contains(new HostPathVolumeSource("/data", "Directory"));
    var take = pod.getContainers().getFirst();
    assertThat(take.getVolumeMounts())
        .anyMatch(m -> m.getMountPath().equals(PodLayout.DATA_ROOT + "/data") && m.getReadOnly());
    assertThat(take.getEnv()).contains(new EnvVar(PodLayout.DATA_PATH, "/data/etcd", null));
  }

  @Test
  void withoutARunningMemberNothingIsMountedAndTheWarningStays() {
    // Given
    cluster.pods.oldData.put("cp-3", OLD);
    cluster.minutes(3).prober.sim.set(2, Fate.ISOLATED);
    cluster.pods.created.clear();

    // When
    cluster.minutes(31);

    // Then
    assertThat(cluster.pods.created)
        .filteredOn(pod -> pod.getSpec().getNodeName().equals("cp-3"))
        .isNotEmpty()
        .noneMatch(FakeBackupPods::mountsData);
    assertThat(cluster.stored.warnings()).extracting(Warning::subject).containsExactly("cp-3");
  }

  @Test
  void backupsGoOnWhereTheMountIsRefused() {
    // Given
    cluster.pods.refusesData = true;

    // When, Then
    assertThat(cluster.minutes(1).condition("BackupCurrent")).startsWith("True");
    assertThat(cluster.warnings).isEmpty();
  }

  @Test
  void backupIsRepeatedWithoutTheMountIfItsPodDoesNotStart() {
    // Given
    cluster.kubeletWorks = false;

    // When
    cluster.minutes(7);

    // Then
    assertThat(cluster.pods.created).map(FakeBackupPods::mountsData).containsExactly(true, false);
  }
}
