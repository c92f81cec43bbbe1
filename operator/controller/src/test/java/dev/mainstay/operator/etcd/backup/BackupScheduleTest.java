package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.testing.Seeded;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When and where backups are taken. */
class BackupScheduleTest {
  private final BackedUpCluster cluster = new BackedUpCluster();

  @Test
  void followersTakeTurnsAndEveryNodeGetsTheScript() {
    // When
    cluster.minutes(50);

    // Then
    assertThat(cluster.pods.backups())
        .extracting(Task::node)
        .containsExactly("cp-2", "cp-3", "cp-2", "cp-3", "cp-2");
    assertThat(cluster.status().nodes())
        .extracting(NodeBackups::name)
        .containsExactly("cp-1", "cp-2", "cp-3");
    assertThat(cluster.condition("BackupCurrent")).startsWith("True Succeeded");
    assertThat(cluster.condition("BackupRestorable")).startsWith("True Proven").contains("1100 ms");
    assertThat(cluster.status().comparison().agreedTime()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.2, false", "2001:db8::2 192.0.2.2, false", "2001:db8::2, true"})
  void onlyANodeWithoutIpv4ChangesTheOrderOfAddresses(String addresses, boolean changed) {
    // Given
    List<String> texts = List.of(addresses.split(" ", -1));
    cluster.nodes =
        List.of(
            new Node(
                "cp-2", Map.of(), IpAddress.parseAll(texts), texts, List.of(), false, true, false));

    // When
    cluster.minutes(1);

    // Then
    String options =
        String.join(
            " ", cluster.pods.created.getFirst().getSpec().getContainers().getFirst().getCommand());
    assertThat(options.contains("preferIPv6Addresses=system")).as(options).isEqualTo(changed);
  }

  @Test
  void newestBackupIsNeverOlderThanTheInterval() {
    // Given
    cluster.minutes(1);

    // When, Then
    for (int i = 0; i < 300; i++) {
      cluster.step();
      assertThat(
              Duration.between(
                  Instant.parse(cluster.status().last().time()), cluster.prober.time.instant()))
          .isLessThanOrEqualTo(Duration.ofMinutes(15));
    }
  }

  @Test
  void annotationAsksForOneBackup() {
    // Given
    int before = cluster.minutes(3).pods.backups().size();
    cluster.request = "before the upgrade";

    // When
    cluster.minutes(5);

    // Then
    assertThat(cluster.pods.backups()).hasSize(before + 1);
    assertThat(cluster.status().request()).isEqualTo("before the upgrade");
  }

  @Test
  void podsLearnWhatToKeepAndWhichToolsAreProven() {
    // Given
    cluster.spec = new BackupSpec(15, 8, null, 7, null, null);
    cluster.step();
    cluster.step();
    String first = cluster.status().last().time();
    cluster.minutes(3).request = "before the upgrade";

    // When
    var orders = cluster.minutes(20).pods.backups().stream().map(Task::order).toList();

    // Then
    assertThat(orders)
        .allMatch(order -> order.keepDays() == 7)
        .extracting(order -> order.requested())
        .containsExactly(false, false, true, false);
    assertThat(orders.get(1).provenTools()).containsExactly("tools of etcd:cp-2");
    assertThat(cluster.status().oldestTime()).isEqualTo(first);
  }

  @Test
  void withAVoterMissingThereIsOneBackupAnHour() {
    // Given
    int before = cluster.minutes(3).pods.backups().size();
    cluster.prober.sim.set(1, SimulatedEtcd.Fate.DOWN); // cp-3 has the newest backup

    // When
    String meanwhile = cluster.minutes(50).condition("BackupCurrent");
    cluster.minutes(15);

    // Then
    assertThat(meanwhile).startsWith("False Overdue").contains("voter is missing");
    assertThat(cluster.pods.backups().subList(before, cluster.pods.backups().size()))
        .extracting(Task::node)
        .containsExactly("cp-3");
  }

  @Test
  void withoutQuorumNoBackupIsTaken() {
    // Given
    cluster.prober.sim.set(1, SimulatedEtcd.Fate.DOWN);
    cluster.prober.sim.set(2, SimulatedEtcd.Fate.DOWN);
    cluster.prober.rounds(10);

    // When
    cluster.minutes(3);

    // Then
    assertThat(cluster.pods.backups()).isEmpty();
    assertThat(cluster.condition("BackupCurrent"))
        .startsWith("Unknown NeverRun")
        .contains("quorum is not confirmed");
  }

  @Test
  void optOutRemovesPodStatusAndConditions() {
    // Given
    cluster.kubeletWorks = false;
    cluster.minutes(1).spec = new BackupSpec(0, 0, null, 0, null, false);

    // When
    cluster.step();

    // Then
    assertThat(cluster.pods.pod).isNull();
    assertThat(cluster.status()).isNull();
    assertThat(cluster.stored.conditions())
        .extracting(Condition::type)
        .noneMatch(t -> t.startsWith("Backup"));
  }

  @Seeded(20)
  void operatorMayBeKilledAtAnyStep(int seed) {
    // Given
    var random = new Random(seed);
    cluster.withStore("bucket").pods.takeFailure =
        new BackupFailure(BackupFailure.Cause.SAVE_FAILED, "no");

    // When
    for (int i = 0; i < 90; i++) {
      cluster.killedBeforeWrite = i < 80 && random.nextInt(3) == 0;
      cluster.killedAfterWrite = i < 80 && random.nextInt(3) == 0;
      cluster.step();
    }

    // Then: each failure was counted once
    assertThat(cluster.status().failure().count() + (cluster.status().runningOn() == null ? 0 : 1))
        .as("seed %d", seed)
        .isEqualTo(cluster.pods.backups().size());
    assertThat(cluster.status().last()).isNull();
  }
}
