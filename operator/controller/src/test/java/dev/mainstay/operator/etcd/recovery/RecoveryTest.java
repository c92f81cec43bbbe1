package dev.mainstay.operator.etcd.recovery;

import static dev.mainstay.operator.etcd.client.Failure.CREDENTIALS_REJECTED;
import static dev.mainstay.operator.etcd.client.Failure.REFUSED;
import static dev.mainstay.operator.etcd.client.Failure.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.RecoveryPlan;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.quorum.RestoreRecordTest;
import dev.mainstay.operator.status.Layout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a plan begins and ends. */
class RecoveryTest {
  private final Replica replica = new Replica(3);

  @Test
  void noPlanWhileThereIsAQuorum() {
    assertThat(replica.watch().then(TIMEOUT, 3).plan()).isEmpty();
  }

  @Test
  void planStaysWhenTheSurvivorRestartsAndIsSilent() {
    // Given
    RecoveryPlan first = lost();

    // When
    replica.then(TIMEOUT, 1);

    // Then
    assertThat(replica.view.state()).isEqualTo(State.Unknown);
    assertThat(replica.plan()).contains(first);
  }

  @ParameterizedTest
  @EnumSource(names = {"KUBEADM", "K3S"})
  void planStaysTheSameUntilAllVotersAreBack(Layout layout) {
    // Given
    replica.layout = layout;
    Optional<RecoveryPlan> first = Optional.of(lost());

    // When
    List<Optional<RecoveryPlan>> seen =
        List.of(
            replica.then(REFUSED, 1).plan(),
            replica.restore(1).plan(),
            replica.rejoin(2).plan(),
            replica.rejoin(3).plan());

    // Then
    assertThat(seen).containsExactly(first, first, first, Optional.empty());
  }

  @Test
  void planEndsWhenTheOldClusterHasAQuorumAgain() {
    // Given
    lost();

    // When, Then
    assertThat(replica.then(null, 2).plan()).isEmpty();
  }

  @Test
  void planEndsWhenAnotherMemberWasRestored() {
    // Given
    lost();

    // When, Then
    assertThat(replica.then(REFUSED, 1).restore(2).plan()).isEmpty();
  }

  @ParameterizedTest(name = "backup {0}, cluster {1}: plan stays {2}")
  @CsvSource({"etcd-1, c2, false", "'', c2, true", "etcd-1, c1, true"})
  void planEndsWhenABackupWasRestoredOnItsMember(String backup, String cluster, boolean stays) {
    // Given
    lost();
    replica.restoreRecord =
        "backup=%s\ncluster-id=00000000000000%s\n".formatted(backup, cluster)
            + RestoreRecordTest.RECORD;

    // When, Then
    assertThat(replica.restore(1).plan().isPresent()).isEqualTo(stays);
  }

  @Test
  void planEndsWhenTheNewClusterStaysSmaller() {
    // Given
    lost();
    replica.restore(1);

    // When, Then
    assertThat(replica.watch(Duration.ofHours(4)).plan()).isEmpty();
  }

  @ParameterizedTest(name = "external: {0}")
  @ValueSource(booleans = {false, true})
  void noPlanWhileTheApiWorksAndOnlyThisReplicaCannotAskEtcd(boolean external) {
    // Given
    replica.external = external;
    lost();
    replica.apiWorks = true;

    // When, Then
    assertThat(replica.then(CREDENTIALS_REJECTED, 1, 2, 3).plan()).isEmpty();
  }

  @Test
  void laterLossGetsANewPlan() {
    // Given
    lost();
    replica.then(null, 2, 3);

    // When, Then
    assertThat(replica.then(TIMEOUT, 1, 2).plan().orElseThrow().member()).isEqualTo("cp-3");
  }

  private RecoveryPlan lost() {
    return replica.watch().then(TIMEOUT, 2, 3).plan().orElseThrow();
  }
}
