package dev.mainstay.operator.etcd.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What follows when keys, the off-site Secret or the room on a disk change. */
class HousekeepingTest {
  private static final List<String> NODES = List.of("cp-1", "cp-2", "cp-3");
  private static final String OLD = "age1" + "q".repeat(58);
  private static final String NEW = "age1" + "p".repeat(58);

  private final BackedUpCluster cluster = new BackedUpCluster().withStore("bucket");

  @Test
  void podThatSeesAnotherKeyStartsOneBackup() {
    // Given
    NODES.forEach(node -> cluster.pods.keyDigests.put(node, "old"));
    int before = cluster.minutes(3).pods.backups().size();

    // When only the leader's node, which takes no backups, has the new key
    cluster.pods.keyDigests.put("cp-1", "new");
    writeSecret(Duration.ZERO);

    // Then
    assertThat(cluster.minutes(2).pods.backups()).hasSize(before + 1);
    assertThat(cluster.minutes(8).pods.backups()).hasSize(before + 1);
  }

  @Test
  void everyNodeHearsOfANewSecretOnce() {
    // Given
    cluster.minutes(3).pods.created.clear();

    // When
    writeSecret(Duration.ZERO);

    // Then
    assertThat(cluster.minutes(8).pods.created)
        .map(pod -> FakeBackupPods.task(pod).order())
        .allMatch(order -> cluster.pods.secret.equals(order.store()))
        .map(order -> order.node())
        .isEqualTo(NODES);
  }

  @Test
  void newerSecretThatOneNodeKnowsReachesTheOthers() {
    // Given
    var newer = new StoreVersion("2027-01-01T00:00:00Z", 9, List.of("a", "b"));
    cluster.pods.newerSecrets.put("cp-1", newer);

    // When
    cluster.minutes(16);

    // Then
    assertThat(cluster.pods.backups().getLast().order().newerStore()).isEqualTo(newer);
  }

  @Test
  void secretFromTheFutureStartsNoEndlessPods() {
    // Given
    cluster.minutes(3).pods.created.clear();

    // When
    writeSecret(Duration.ofDays(1));

    // Then
    assertThat(cluster.minutes(8).pods.created).isEmpty();
  }

  @Test
  void correctedSecretIsTriedAtOnce() {
    // Given a long wait for the next attempt
    cluster.pods.sendFailure = new BackupFailure(BackupFailure.Cause.OFFSITE_FAILED, "403.");
    cluster.minutes(17).pods.sendFailure = null;

    // When
    writeSecret(Duration.ZERO);

    // Then
    assertThat(cluster.minutes(1).condition("BackupCurrent")).startsWith("True");
  }

  @Test
  void secretThatCannotBeReadIsReportedWhileCopiesGoOn() {
    // Given
    cluster.pods.secret = null;

    // When, Then
    assertThat(cluster.minutes(3).condition("BackupCurrent"))
        .startsWith("False OffsiteFailed")
        .contains("cannot read the Secret bucket", "allow get on it");
    assertThat(cluster.pods.backups().getLast().secret()).isEqualTo("bucket");

    // When, Then
    writeSecret(Duration.ZERO);
    assertThat(cluster.minutes(1).condition("BackupCurrent")).startsWith("True");
  }

  @Test
  void limitOfTheHistoryIsStatedAndIsNoWarning() {
    // Given
    cluster.pods.limitedNodes = List.of("cp-2");

    // When, Then
    assertThat(cluster.minutes(3).condition("BackupCurrent"))
        .startsWith("True Succeeded")
        .contains("On cp-2, the history is limited by spec.backup.maxDiskPercent");
    assertThat(cluster.warnings).isEmpty();

    // When, Then
    cluster.spec = new BackupSpec(15, 8, null, 7, 50, null);
    assertThat(cluster.minutes(15).pods.backups().getLast().order().maxDiskPercent()).isEqualTo(50);
  }

  @Test
  void versionHasTheLastWriteAndOnlyTheTargets() {
    // When
    var both = version("backups", OLD + "\n" + NEW);
    var retired = version("backups\r\n", "# " + OLD + "\n" + NEW + " # new\r\n");

    // Then
    assertThat(both.time()).isEqualTo("2026-12-20T00:00:00Z");
    assertThat(both.targets()).hasSize(3).containsAll(retired.targets()).doesNotContain(OLD);
    assertThat(retired.targets()).hasSize(2).isNotEqualTo(version("other", NEW).targets());
  }

  private void writeSecret(Duration ahead) {
    var time = cluster.prober.time.instant().plus(ahead).truncatedTo(ChronoUnit.SECONDS);
    cluster.pods.secret = new StoreVersion(time.toString(), 1, List.of("target"));
  }

  private static StoreVersion version(String bucket, String recipients) {
    return StoreSecret.version(
        new ObjectMapper()
            .valueToTree(
                new SecretBuilder()
                    .withNewMetadata()
                    .withResourceVersion("7")
                    .withCreationTimestamp("2026-12-01T00:00:00Z")
                    .addNewManagedField()
                    .withTime("2026-12-20T00:00:00Z")
                    .endManagedField()
                    .endMetadata()
                    .addToData("bucket", Base64.getEncoder().encodeToString(bucket.getBytes(UTF_8)))
                    .addToData(
                        "recipients",
                        Base64.getEncoder().encodeToString(recipients.getBytes(UTF_8)))
                    .build()));
  }
}
