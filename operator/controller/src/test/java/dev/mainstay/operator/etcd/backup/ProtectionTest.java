package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.NodeCertificate;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ready is True only while the protections that are on work. */
class ProtectionTest {
  private static final BackupFailure FULL =
      new BackupFailure(BackupFailure.Cause.SAVE_FAILED, "The disk is full.");

  private final BackedUpCluster cluster = new BackedUpCluster();

  @Test
  void backupsGoOnForAWeekWhenTheirSettingsAreRemoved() {
    // Given
    int before = cluster.minutes(3).pods.backups().size();

    // When
    cluster.spec = null;

    // Then
    assertThat(cluster.minutes(15).pods.backups()).hasSize(before + 1);
    assertThat(cluster.pods.backups().getLast().order().keepDays()).isEqualTo(7);
    assertThat(state()).startsWith("Working True Healthy");
    assertThat(cluster.warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "K3S, true, false, Off True, k3s takes snapshots",
    "K3S, true, true, Failing False BackupsFailing, remove spec.backup",
    "KUBEADM, false, false, Off True, backup.enabled",
    "KUBEADM, false, true, Failing False BackupsFailing, backup.enabled"
  })
  void impossibleBackupsAreAFailureOnlyIfTheResourceAsksForThem(
      Layout layout, boolean allowed, boolean asked, String state, String cause) {
    // Given
    cluster.layout = layout;
    cluster.settings = allowed ? cluster.settings : null;
    cluster.spec = asked ? cluster.spec : null;

    // When
    cluster.minutes(1);

    // Then
    assertThat(state()).startsWith(state);
    assertThat(cluster.stored.protection().backupsMessage()).contains(cause);
    assertThat(cluster.pods.created).isEmpty();
  }

  @Test
  void failedFirstBackupIsNotReadyAndItsStatusRests() {
    // Given
    cluster.pods.takeFailure = FULL;

    // When
    var conditions = cluster.minutes(2).stored.conditions();

    // Then
    assertThat(state()).startsWith("Failing False BackupsFailing").contains("The disk is full.");
    assertThat(cluster.minutes(1).stored.conditions())
        .map(c -> c.lastTransitionTime())
        .isEqualTo(conditions.stream().map(c -> c.lastTransitionTime()).toList());
    assertThat(cluster.warnings).containsOnlyOnce("BackupsFailing");
    assertThat(cluster.stored.disruption().allowed()).isTrue();
  }

  @Test
  void laterFailureCountsAfterTwoIntervalsAndEndsWithTheNextBackup() {
    cluster.minutes(2).pods.takeFailure = FULL;
    cluster.minutes(26);
    assertThat(state()).startsWith("Failing True");

    cluster.minutes(4);
    assertThat(state()).startsWith("Failing False BackupsFailing").contains("for 30 minutes");

    cluster.pods.takeFailure = null;
    cluster.minutes(16);
    assertThat(state()).startsWith("Working True");
  }

  @Test
  void offsiteCopyCountsLikeABackup() {
    cluster.withStore("bucket").minutes(2).pods.sendFailure =
        new BackupFailure(BackupFailure.Cause.OFFSITE_FAILED, "403.");
    cluster.minutes(26);
    assertThat(state()).startsWith("Failing True");

    cluster.minutes(4);
    assertThat(state()).startsWith("Failing False BackupsFailing").contains("off-site", "403.");
  }

  @Test
  void storeThatTheChartHasForgottenIsNotReadyAtOnce() {
    cluster.withStore("unlisted").minutes(1);
    assertThat(state()).startsWith("Failing False BackupsFailing").contains("backup.secrets");
  }

  @Test
  void eachProtectionThatIsTurnedOffGivesOneEvent() {
    cluster.guard = guard("Guarded", List.of(), List.of());
    cluster.withStore("bucket").minutes(2).spec = null;
    assertThat(cluster.minutes(1).lastWarning).contains("no longer copied off-site");

    cluster.spec = new BackupSpec(0, 0, null, 0, null, false);
    assertThat(cluster.minutes(1).lastWarning).contains("Backups have ended", "enabled is false");

    cluster.guard = null;
    assertThat(cluster.minutes(1).lastWarning).contains("drain guard");
    assertThat(cluster.warnings).hasSize(3).containsOnly("ProtectionTurnedOff");
    assertThat(state()).startsWith("Off True");
  }

  @Test
  void storeThatIsRemovedBeforeItsFirstCopyGivesOneEvent() {
    cluster.pods.sendFailure = new BackupFailure(BackupFailure.Cause.OFFSITE_FAILED, "403.");
    cluster.withStore("bucket").minutes(2).spec = null;
    assertThat(cluster.minutes(3).lastWarning).contains("no longer copied off-site");
    assertThat(cluster.warnings).containsOnlyOnce("ProtectionTurnedOff");
  }

  @ParameterizedTest
  @CsvSource({
    "Guarded, , , True",
    "NothingToGuard, , , True",
    "NodeReleased, cp-3, cp-3, True",
    "NodesUnguarded, cp-3, , False GuardFailing",
    "GuardFailed, , , False GuardFailing",
    "SafetyUnknown, , , False GuardFailing",
    "MaintenanceDisabled, , , False GuardFailing"
  })
  void guardMayFailForFiveMinutes(String reason, String unguarded, String gone, String ready) {
    // Given
    cluster.guard =
        guard(
            reason,
            unguarded == null ? List.of() : List.of(unguarded),
            gone == null ? List.of() : List.of(new GuardStatus.Gone(gone, "boot")));

    // When, Then
    assertThat(cluster.minutes(4).condition("Ready")).startsWith("True");
    assertThat(cluster.minutes(2).condition("Ready")).startsWith(ready);
  }

  @Test
  void certificateInAFileIsNamedUntilItsRenewalIsSeen() {
    // Given one that was issued for only two days
    String end = certificateFor(Duration.ofDays(2));

    // When, Then
    assertThat(cluster.minutes(3).condition("CertificatesValid"))
        .startsWith("False Expiring")
        .contains("/etc/kubernetes/pki/apiserver-etcd-client.crt on cp-1", end);
    assertThat(state()).startsWith("Working True");

    // When, Then
    var _ = certificateFor(Duration.ofDays(365));
    assertThat(cluster.minutes(6).condition("CertificatesValid")).doesNotStartWith("False");
  }

  @Test
  void fileThatCannotBeReadIsNotValidUntilItIsPutBack() {
    // Given
    String path = "/etc/kubernetes/scheduler.conf";
    cluster.pods.certificates.put("cp-1", List.of(new NodeCertificate(path, "", "")));

    // When, Then
    assertThat(cluster.minutes(3).condition("CertificatesValid"))
        .startsWith("Unknown")
        .contains(path + " on cp-1 cannot be read");

    // When, Then
    var _ = certificateFor(Duration.ofDays(365));
    assertThat(cluster.minutes(6).condition("CertificatesValid")).doesNotContain(path);
  }

  private String certificateFor(Duration life) {
    var now = cluster.prober.time.instant();
    String end = Timestamps.format(now.plus(life));
    String path = "/etc/kubernetes/pki/apiserver-etcd-client.crt";
    cluster.pods.certificates.put(
        "cp-1", List.of(new NodeCertificate(path, Timestamps.format(now), end)));
    return end;
  }

  private static GuardStatus guard(
      String reason, List<String> unguarded, List<GuardStatus.Gone> gone) {
    return new GuardStatus(reason, "Why.", null, unguarded, null, null, gone, null);
  }

  private String state() {
    return cluster.stored.protection().backups() + " " + cluster.condition("Ready");
  }

  @Test
  void voterThatIsAwayForLongAndReturnsIsNoFailure() {
    cluster.minutes(2).prober.sim.set(2, Fate.DOWN);
    cluster.minutes(45).prober.sim.set(2, Fate.UP);
    cluster.minutes(7);
    assertThat(cluster.warnings).doesNotContain("BackupsFailing");
    assertThat(state()).startsWith("Working True");
  }
}
