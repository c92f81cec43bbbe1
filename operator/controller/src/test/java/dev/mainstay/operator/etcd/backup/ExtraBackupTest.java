package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Gone;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The newest backup is on cp-3, which goes down. Each step has a new operator process. */
class ExtraBackupTest {
  private static final String UNREACHABLE = "cannot be reached: node cp-3";

  private final BackedUpCluster cluster = new BackedUpCluster();

  @Test
  void livingNodeTakesOneMore() {
    // Given
    switchOffAfterBackups();

    // When
    cluster.step();

    // Then
    assertThat(cluster.listed()).contains(UNREACHABLE, "on node cp-2");
    assertThat(cluster.minutes(1).status().last().node()).isEqualTo("cp-2");
    assertThat(cluster.condition("BackupCurrent")).contains("An extra backup");
    assertThat(cluster.listed()).isEmpty();
    assertThat(cluster.minutes(55).pods.backups()).hasSize(1);
  }

  @Test
  void thereIsAtMostOneAnHour() {
    // Given: after the extra backup, a regular one is on cp-3 again
    switchOffAfterBackups();
    cluster.minutes(1).prober.sim.set(2, Fate.UP);
    cluster.minutes(16);

    // When
    switchOffAfterBackups();

    // Then
    assertThat(cluster.minutes(39).pods.backups()).isEmpty();
    assertThat(cluster.listed()).contains(UNREACHABLE);
    assertThat(cluster.minutes(3).pods.backups()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void offsiteCopyMakesItNeedless(boolean sent, int extra) {
    // Given
    cluster.withStore("bucket").pods.sendFailure =
        sent ? null : new BackupFailure(BackupFailure.Cause.OFFSITE_FAILED, "503.");

    // When
    switchOffAfterBackups();

    // Then
    assertThat(cluster.minutes(3).pods.backups()).hasSize(extra);
    assertThat(cluster.listed()).doesNotContain(UNREACHABLE);
  }

  @ParameterizedTest
  @CsvSource({"cp-3, true, 0", "cp-3, false, 1", "cp-1, true, 1"})
  void releasedNodeCausesNone(String node, boolean released, int extra) {
    // Given
    var permit =
        new Permit(node, "uid", "boot", "", released ? Permit.RELEASED : Permit.MOVING_TRAFFIC);
    var gone = released ? List.of(new Gone(node, "boot")) : List.<Gone>of();
    cluster.guard = new GuardStatus("Guarded", "", null, null, permit, null, gone, null);

    // When
    switchOffAfterBackups();

    // Then
    assertThat(cluster.minutes(3).pods.backups()).hasSize(extra);
    assertThat(cluster.listed().contains(UNREACHABLE)).isEqualTo(extra == 0);
  }

  /** Cluster API drains a node, and then deletes its machine. */
  @Test
  void releasedNodeWithTheOnlyBackupsCausesOne() {
    // Given
    var permit = new Permit("cp-3", "uid", "boot", "", Permit.RELEASED);
    var gone = List.of(new Gone("cp-3", "boot"));
    cluster.guard = new GuardStatus("Guarded", "", null, null, permit, null, gone, null);
    cluster.pods.fullNodes = List.of("cp-1", "cp-2");
    assertThat(cluster.minutes(8).status().last().node()).isEqualTo("cp-3");
    cluster.pods.fullNodes = List.of();
    cluster.pods.created.clear();

    // When
    cluster.prober.sim.set(2, Fate.DOWN);

    // Then
    assertThat(cluster.minutes(2).status().last().node()).isNotEqualTo("cp-3");
    assertThat(cluster.minutes(10).pods.backups()).hasSize(1);
  }

  @Test
  void itNeedsAQuorum() {
    // When
    switchOffAfterBackups();
    cluster.prober.sim.set(1, Fate.DOWN);

    // Then
    assertThat(cluster.minutes(3).pods.backups()).isEmpty();
    assertThat(cluster.listed()).contains(UNREACHABLE, "No ready node has one");
  }

  @Test
  void failedOneWaitsForTheUsualRetry() {
    // When
    switchOffAfterBackups();
    cluster.pods.fullNodes = List.of("cp-2");

    // Then
    assertThat(cluster.minutes(1).pods.backups()).hasSize(1);
    assertThat(cluster.minutes(3).pods.backups())
        .extracting(Task::node)
        .containsExactly("cp-2", "cp-1");
  }

  private void switchOffAfterBackups() {
    cluster.minutes(3).pods.created.clear();
    cluster.prober.sim.set(2, Fate.DOWN);
  }
}
