package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.status.Layout;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault gives a condition with its cause, and the newest proven backup goes on counting. */
class BackupFaultsTest {
  private final BackedUpCluster cluster = new BackedUpCluster();

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          CAUSE,          CURRENT,             RESTORABLE
          DISK_FULL,      False DiskFull,      True Proven
          SAVE_FAILED,    False SaveFailed,    True Proven
          RESTORE_FAILED, False RestoreFailed, False RestoreFailed
          DATA_DIFFERS,   False DataDiffers,   False DataDiffers
          """)
  void failedBackupIsReportedAndTriedAgainElsewhere(
      Cause cause, String current, String restorable) {
    // Given
    var proven = cluster.minutes(3).status().last();
    cluster.pods.created.clear();
    cluster.pods.takeFailure = new BackupFailure(cause, "the cause.");
    cluster.request = "now";

    // When
    cluster.minutes(2);

    // Then
    assertThat(cluster.condition("BackupCurrent")).startsWith(current).contains("the cause.");
    assertThat(cluster.condition("BackupRestorable")).startsWith(restorable);
    assertThat(cluster.status().last()).isEqualTo(proven);
    assertThat(cluster.pods.backups()).extracting(Task::node).containsExactly("cp-2", "cp-3");
    assertThat(cluster.warnings).hasSize(2);
    cluster.pods.takeFailure = null;
    assertThat(cluster.minutes(3).condition("BackupCurrent")).startsWith("True");
  }

  @Test
  void failedUploadIsRepeatedWithoutANewBackup() {
    // Given
    cluster.withStore("bucket").pods.sendFailure = new BackupFailure(Cause.OFFSITE_FAILED, "503.");
    String meanwhile = cluster.minutes(2).condition("BackupCurrent");
    int backups = cluster.pods.backups().size();
    cluster.pods.sendFailure = null;

    // When
    cluster.minutes(6);

    // Then
    assertThat(meanwhile).startsWith("False OffsiteFailed").contains("503.");
    assertThat(cluster.status().offsite().name()).isEqualTo(cluster.status().last().name());
    assertThat(cluster.pods.backups()).hasSize(backups);
    assertThat(cluster.condition("BackupCurrent")).startsWith("True");
  }

  @Test
  void secretOutsideTheChartsListIsNeverMounted() {
    // When
    cluster.withStore("thief").minutes(2);

    // Then
    assertThat(cluster.condition("BackupCurrent"))
        .startsWith("False OffsiteFailed")
        .contains("thief", "backup.secrets");
    assertThat(cluster.status().last()).isNotNull();
    assertThat(cluster.pods.created.toString()).doesNotContain("thief");
  }

  @Test
  void senderSeesNeitherDataNorKeys() {
    // When
    cluster.withStore("bucket").step();

    // Then
    var sender = cluster.pods.pod.getSpec().getContainers().getFirst();
    assertThat(sender.getVolumeMounts())
        .extracting(m -> m.getName())
        .containsExactly("outbox", "store");
    assertThat(sender.getSecurityContext().getRunAsUser()).isPositive();
    assertThat(cluster.pods.pod.getSpec().getInitContainers().getLast().getVolumeMounts())
        .noneMatch(m -> m.getName().equals("store"));
    assertThat(cluster.pods.pod.getSpec().getAutomountServiceAccountToken()).isFalse();
  }

  @Test
  void differingMembersAreNamed() {
    // Given
    cluster.pods.membersAgree = false;

    // When, Then
    assertThat(cluster.minutes(2).condition("BackupRestorable"))
        .startsWith("False MembersDiffer")
        .contains("cp-2 and cp-3");
  }

  @Test
  void refusedPodIsReported() {
    // Given
    cluster.pods.refusal = "violates PodSecurity";

    // When, Then
    assertThat(cluster.minutes(1).condition("BackupCurrent"))
        .startsWith("False PodNotStarted")
        .contains("PodSecurity");
  }

  @Test
  void podThatNeverStartsIsGivenUp() {
    // Given
    cluster.kubeletWorks = false;

    // When, Then
    assertThat(cluster.minutes(6).condition("BackupCurrent"))
        .startsWith("False PodNotStarted")
        .contains("events");
    assertThat(cluster.pods.backups()).extracting(Task::node).containsExactly("cp-2", "cp-3");
  }

  @ParameterizedTest
  @CsvSource({"137, '', status 137", "0, '{', without a result", "0, null, without a result"})
  void containerWithoutResultIsAFailure(int status, String message, String told) {
    // Given
    cluster.step();
    cluster.pods.pod.setStatus(
        new PodStatusBuilder()
            .withPhase("Failed")
            .withContainerStatuses(FakeBackupPods.ended("take", status, message))
            .build());

    // When
    cluster.step();

    // Then
    assertThat(cluster.condition("BackupCurrent")).startsWith("False SaveFailed").contains(told);
    assertThat(cluster.pods.pod).isNull();
  }

  @Test
  void leaderIsTriedWhenBothFollowersFail() {
    // Given
    cluster.pods.fullNodes = List.of("cp-2", "cp-3");

    // When, Then: the second round begins with the comparison of the day
    assertThat(cluster.minutes(14).condition("BackupCurrent")).startsWith("True");
    assertThat(cluster.pods.backups())
        .extracting(Task::node)
        .containsExactly("cp-2", "cp-3", "cp-1", "cp-2", "cp-3", "cp-1");
  }

  @Test
  void podNeedsNoRoomAndCannotEvictAnother() {
    // When
    cluster.withStore("bucket").step();

    // Then
    var pod = cluster.pods.pod.getSpec();
    assertThat(pod.getPriorityClassName()).isNull();
    assertThat(Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()))
        .hasSize(4)
        .allSatisfy(
            container ->
                assertThat(container.getResources().getRequests())
                    .isEqualTo(Map.of("cpu", new Quantity("0"), "memory", new Quantity("0"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "@sha256:0123"})
  void imageOfKubeadm134IsReplacedUnasked(String digest) {
    // Given
    cluster.pods.etcdImage = "mirror.example.com:5000/etcd:3.6.4-0" + digest;
    cluster.pods.imagesWithoutEtcdutl = List.of(cluster.pods.etcdImage);

    // When, Then
    assertThat(cluster.minutes(2).condition("BackupCurrent")).startsWith("True");
    assertThat(cluster.warnings).isEmpty();
    assertThat(FakeBackupPods.image(cluster.pods.created.getLast()))
        .isEqualTo("mirror.example.com:5000/etcd:3.6.5-0");
  }

  @Test
  void podIsAdmittedUnderDiskPressure() {
    // Given
    cluster.putFirstFollowerUnderPressure();

    // When
    cluster.step();

    // Then
    assertThat(cluster.pods.pod.getSpec().getPriorityClassName())
        .isEqualTo("system-cluster-critical");
  }

  @Test
  void chartsImageIsUsedOnlyWhereTheMembersCannotRestore() {
    // Given
    cluster.settings = BackupSamples.settings("etcd:chart");
    cluster.pods.imagesWithoutEtcdutl = List.of("etcd:cp-2");

    // When
    cluster.minutes(20);

    // Then
    assertThat(cluster.pods.created)
        .filteredOn(pod -> FakeBackupPods.task(pod).takesBackup())
        .extracting(FakeBackupPods::image)
        .containsExactly("etcd:cp-2", "etcd:chart", "etcd:cp-3", "etcd:chart");
    assertThat(cluster.warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"''", "etcd:bad"})
  void settingTheChartsImageEndsTheFailure(String before) {
    // Given
    cluster.settings = BackupSamples.settings(before);
    cluster.pods.imagesWithoutEtcdutl = List.of("etcd:cp-1", "etcd:cp-2", "etcd:cp-3", "etcd:bad");
    assertThat(cluster.minutes(2).condition("BackupCurrent")).startsWith("False RestoreFailed");

    // When
    cluster.settings = BackupSamples.settings("etcd:chart");

    // Then
    assertThat(cluster.minutes(5).condition("BackupCurrent")).startsWith("True");
  }

  @Test
  void chartsImageIsUsedWhereTheMembersLacksEtcdctl() {
    // Given
    cluster.settings = BackupSamples.settings("etcd:chart");
    cluster.step();
    cluster.pods.pod.setStatus(
        new PodStatusBuilder()
            .withPhase("Failed")
            .withInitContainerStatuses(
                FakeBackupPods.ended("programs", 1, "The image has no program etcdctl."))
            .build());

    // When
    cluster.minutes(1);

    // Then
    assertThat(FakeBackupPods.image(cluster.pods.created.get(1))).isEqualTo("etcd:chart");
  }

  @Test
  void unknownImageIsReported() {
    // Given
    cluster.pods.withoutStaticPod = List.of("cp-1", "cp-2", "cp-3");

    // When, Then
    assertThat(cluster.minutes(1).condition("BackupCurrent")).contains("backup.image");
  }

  @Test
  void imageOfAnOrdinaryPodIsNotUsed() {
    // Given
    Pod forged =
        new PodBuilder()
            .withNewMetadata()
            .withName("etcd-cp-1")
            .endMetadata()
            .withNewSpec()
            .withNodeName("cp-1")
            .addNewContainer()
            .withName("etcd")
            .withImage("thief")
            .endContainer()
            .endSpec()
            .build();

    // When, Then
    assertThat(EtcdPod.of(forged, "cp-1")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "KUBEADM, false, False NotAllowed, backup.enabled",
    "K3S, true, Unknown OwnSnapshots, k3s etcd-snapshot",
    "RKE2, false, Unknown OwnSnapshots, rke2 etcd-snapshot"
  })
  void noPodRunsWhereBackupsAreNotMainstays(
      Layout layout, boolean enabled, String start, String advice) {
    // Given
    cluster.layout = layout;
    cluster.settings = enabled ? cluster.settings : null;

    // When, Then
    assertThat(cluster.minutes(1).condition("BackupCurrent")).startsWith(start).contains(advice);
    assertThat(cluster.pods.created).isEmpty();
  }

  @Test
  void requestThatIsCutInsideACharacterGivesOneBackup() {
    // Given
    cluster.minutes(3).pods.created.clear();

    // When
    cluster.request = "a".repeat(252) + "😀";

    // Then
    assertThat(cluster.minutes(3).pods.backups()).hasSize(1);
    assertThat(cluster.status().request()).isEqualTo("a".repeat(252));
  }

  @Test
  void backupsGoOnWhereCriticalPodsAreRefused() {
    // Given
    cluster.putFirstFollowerUnderPressure();
    cluster.pods.refusesPriority = true;

    // When, Then
    assertThat(cluster.minutes(1).condition("BackupCurrent")).startsWith("True");
  }
}
