package dev.mainstay.operator.etcd.repair;

import static dev.mainstay.operator.etcd.repair.LeaderMoveTest.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologySpec.ActionMode;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.drain.DrainReport;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk of the leader cp-1 becomes slow. */
class SlowMemberTest {
  private final RepairedCluster cluster = new RepairedCluster(3);

  @BeforeEach
  void slowLeader() {
    cluster.mode = ActionMode.Observe;
    cluster.moveSlowLeader = true;
    cluster.etcd.disks.take(3, 3, 3);
    cluster.seconds(30).etcd.disks.take(400, 3, 3);
  }

  static Stream<Arguments> cases() {
    var permit = new Permit("cp-2", "uid", "boot", "", Permit.MOVING_LEADER);
    return Stream.of(
        row("all else is well", _ -> {}, "move to 2"),
        row("its own reads time out", c -> c.etcd.part(1).readsTimeOut = true, "move to 2"),
        row("idle guard", c -> c.guard = DrainReport.INITIAL, "move to 2"),
        row("next is cordoned", c -> c.etcd.cordoned.add("cp-2"), "move to 3"),
        row("external etcd", c -> c.etcd.external = true, "move to 2"),
        row(
            "only the mode Repair",
            c -> {
              c.mode = ActionMode.Repair;
              c.moveSlowLeader = false;
            }),
        row("chart", c -> c.newLeader(false)),
        row("paused", c -> c.paused = true),
        row("backup", c -> c.etcd.backupRuns = true),
        row("no metrics", c -> c.etcd.metrics = false),
        row("all are slow", c -> c.etcd.disks.take(400, 400, 400)),
        row("a follower is slow", c -> c.etcd.disks.take(3, 400, 3)),
        row(
            "drain has the permit",
            c -> c.guard = new GuardStatus("", "", null, null, permit, List.of(), null, null)),
        row(
            "the field allows no other repair",
            c -> {
              c.lose(3);
              c.etcd.cordoned.add("cp-1");
            }));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void leadershipMovesOnlyIfThatIsAllowedAndHelps(
      Consumer<RepairedCluster> change, List<String> calls) {
    change.accept(cluster);

    assertThat(cluster.seconds(300).calls).isEqualTo(calls);
  }

  @Test
  void resourceHasBothFiguresAndTheCommand() {
    cluster.moveSlowLeader = false;

    assertThat(cluster.seconds(45).notes)
        .contains(
            "leader cp-1",
            "384 ms",
            "at most 3 ms",
            "exec etcd-cp-1",
            "move-leader 0000000000000002");
  }

  @Test
  void slownessThatFollowsTheLeadershipStopsTheMovesForGood() {
    // Given
    cluster.seconds(60).newLeader(true);

    // When
    cluster.etcd.disks.take(3, 400, 3);

    // Then
    assertThat(cluster.seconds(7200).calls).containsExactly("move to 2");
    assertThat(cluster.notes).contains("has followed the leadership");
  }

  @Test
  void moveOffACordonedNodeIsNoSignThatSlownessFollowsTheLeadership() {
    // Given
    var repaired = new RepairedCluster(3);
    repaired.moveSlowLeader = true;
    repaired.etcd.disks.take(3, 3, 3);
    repaired.seconds(30).etcd.cordoned.add("cp-1");
    assertThat(repaired.seconds(60).calls).containsExactly("move to 2");
    repaired.etcd.cordoned.clear();

    // When
    repaired.etcd.disks.take(3, 400, 3);

    // Then
    assertThat(repaired.seconds(300).calls).hasSize(2);
    assertThat(repaired.notes).doesNotContain("has followed the leadership");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void limitOfAttemptsSurvivesChangesOfTheOperatorsLeader(boolean movesWork) {
    cluster.callsWork = movesWork;

    for (int i = 0; i < 30; i++) {
      cluster.seconds(60).newLeader(true);
      cluster.elect(1);
    }

    assertThat(cluster.calls).hasSize(3);
  }

  @Test
  void fieldDoesNotAllowNospaceRecovery() {
    assertThat(MonitorConfig.of(cluster.topology(), List.of()).repairsAll()).isFalse();
  }
}
