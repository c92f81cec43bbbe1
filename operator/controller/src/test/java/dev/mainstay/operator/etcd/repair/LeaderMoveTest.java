package dev.mainstay.operator.etcd.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.mainstay.api.v1alpha1.EtcdTopologySpec.ActionMode;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.LeaderMove;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.api.v1alpha1.GuardStatus.Waiting;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.drain.DrainReport;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** When the mode Repair moves the leadership off the cordoned node cp-1. */
class LeaderMoveTest {
  private final RepairedCluster cluster = new RepairedCluster(3).seconds(30);

  static Stream<Arguments> cases() {
    var permit = new Permit("cp-1", "uid", "boot", "", Permit.MOVING_LEADER);
    var waiting = new Waiting("cp-1", "", "Checking", "");
    return Stream.of(
        row("all well", _ -> {}, "move to 2"),
        row("idle guard", c -> c.guard = DrainReport.INITIAL, "move to 2"),
        row("next is cordoned", c -> c.etcd.cordoned.add("cp-2"), "move to 3"),
        row("next lags", c -> c.etcd.part(2).index = 1, "move to 3"),
        row("next has just died", c -> c.etcd.part(2).fate = Fate.DOWN, "move to 3"),
        row("next has no Node", c -> c.deleteNode(2), "move to 3"),
        row("all cordoned", c -> c.etcd.cordoned.addAll(List.of("cp-2", "cp-3"))),
        row("Recommend", c -> c.mode = ActionMode.Recommend),
        row("chart", c -> c.newLeader(false)),
        row("paused", c -> c.paused = true),
        row("NOSPACE", c -> c.etcd.errors = List.of("memberID:1 alarm:NOSPACE")),
        row("drain has the permit", c -> c.guard = guard(permit, List.of())),
        row("drain waits", c -> c.guard = guard(null, List.of(waiting))),
        row("fails", c -> c.callsWork = false, "move to 2", "move to 2", "move to 2"));
  }

  static Arguments row(String name, Consumer<RepairedCluster> change, String... calls) {
    return argumentSet(name, change, List.of(calls));
  }

  private static GuardStatus guard(@Nullable Permit permit, List<Waiting> waiting) {
    return new GuardStatus("", "", null, null, permit, waiting, null, null);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void leadershipGoesOnlyToAMemberThatStays(Consumer<RepairedCluster> change, List<String> calls) {
    // Given
    cluster.etcd.cordoned.add("cp-1");
    change.accept(cluster);

    // When, Then
    assertThat(cluster.seconds(300).calls).isEqualTo(calls);
  }

  @Test
  void guardGetsTimeToSeeADrain() {
    // Given
    cluster.guard = DrainReport.INITIAL;
    cluster.etcd.cordoned.add("cp-1");

    // When, Then
    assertThat(cluster.seconds(15).calls).isEmpty();
  }

  @Test
  void movesAreAMinuteApartAndKnownToTheCountOfElections() {
    // Given
    cluster.etcd.cordoned.add("cp-1");
    cluster.seconds(15).etcd.cordoned.add("cp-2");

    // When
    int early = cluster.seconds(45).calls.size();

    // Then
    assertThat(early).isOne();
    assertThat(cluster.seconds(15).calls).containsExactly("move to 2", "move to 3");
    assertThat(MonitorConfig.of(cluster.topology(), List.of()).targets().leaderMoves())
        .extracting(LeaderMove::term)
        .containsExactly(7L, 8L);
  }
}
