package dev.mainstay.operator.etcd.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.drain.io.DrainGuard;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When budgets and pods come and go. */
class GuardUpkeepTest {
  @Test
  void singleNodeHasNoGuard() {
    var cluster = DrainedCluster.of(1);

    assertThat(cluster.objects.list()).isEmpty();
    assertThat(cluster.status().reason()).isEqualTo("NothingToGuard");
  }

  @Test
  void guardsComeOnceSafetyIsKnownAndThenStay() {
    var cluster = new DrainedCluster(3);
    cluster.sim.credentialProblem = "no certificate";
    assertThat(cluster.pass(40).status().reason()).isEqualTo("SafetyUnknown");
    assertThat(cluster.objects.list()).isEmpty();

    cluster.sim.credentialProblem = "";
    cluster.pass(20);
    cluster.sim.credentialProblem = "no certificate";

    assertThat(cluster.pass(60).drain("cp-1").pass(10).state())
        .isEqualTo("free; []; [cp-1 QuorumUnknown]");
  }

  @ParameterizedTest
  @CsvSource({"cp-1, 2", "cp-1 cp-2 cp-3, 3"})
  void nodeThatWasCordonedBeforeGetsAGuardOnlyIfAllWere(String cordoned, int guards) {
    var cluster = new DrainedCluster(3).cordon(cordoned.split(" ")).pass(10);

    assertThat(cluster.status().guarded()).hasSize(guards);
  }

  @ParameterizedTest
  @CsvSource({
    "Failed, false, Guarded",
    "Succeeded, false, Guarded",
    "Pending, false, NodesUnguarded",
    "Failed, true, NodesUnguarded"
  })
  void endedGuardIsReplacedUnlessItsNodeIsCordoned(String phase, boolean cordoned, String reason) {
    var cluster = cordoned ? DrainedCluster.of(3).cordon("cp-2") : DrainedCluster.of(3);

    cluster.objects.set("cp-2", Role.GUARD, phase);

    assertThat(cluster.pass(4).status().reason()).isEqualTo(reason);
    assertThat(cluster.events)
        .filteredOn(event -> event.startsWith("Warning GuardLost"))
        .hasSize(cordoned ? 1 : 0);
  }

  @Test
  void deletedGuardComesBack() {
    assertThat(DrainedCluster.of(3).deleteGuard("cp-2").pass(4).status().guarded()).hasSize(3);
  }

  @Test
  void cordonedNodeGetsItsPodsBackFiveGoodMinutesAfterAReboot() {
    var cluster = DrainedCluster.of(3).drain("cp-2").pass(10).boot("cp-2").pass(60);

    cluster.switchOff("cp-2").pass(4).boot("cp-2");

    assertThat(cluster.pass(296).status().permit()).isNotNull();
    assertThat(cluster.pass(10).status().permit()).isNull();
    assertThat(cluster.status().reason()).isEqualTo("Guarded");
  }

  @Test
  void permitStaysWhileNewPodsAreRefused() {
    var cluster = DrainedCluster.of(3).drain("cp-2").pass(10);
    cluster.objects.refuse("exceeded quota");

    cluster.uncordon("cp-2").pass(30);

    assertThat(cluster.status().permit()).isNotNull();
    assertThat(cluster.status().message()).contains("cp-2", "exceeded quota");
    assertThat(cluster.events)
        .filteredOn(event -> event.startsWith("Warning GuardFailed"))
        .hasSize(1);
    cluster.objects.refuse("");
    assertThat(cluster.pass(14).status().reason()).isEqualTo("Guarded");
  }

  @Test
  void failedReadKeepsThePermit() {
    var cluster = DrainedCluster.of(3).drain("cp-2").pass(10);

    cluster.nodesUnreadable = true;

    assertThat(cluster.pass(2).state()).isEqualTo("cp-2 Released; [cp-2]; []");
    assertThat(cluster.status().reason()).isEqualTo("GuardFailed");
  }

  @Test
  void objectsOfADeletedNodeAreRemoved() {
    assertThat(DrainedCluster.of(3).deleteNode("cp-3").pass(2).objects.list())
        .containsOnlyKeys("cp-1", "cp-2");
  }

  @ParameterizedTest
  @CsvSource({"main, 3", ", 0"})
  void objectsGoWithTheLastResourceThatWantsThem(@Nullable String served, int left) {
    var cluster = DrainedCluster.of(3);
    cluster.served = Optional.ofNullable(served);

    cluster.operator.cleanUp();

    assertThat(cluster.objects.list()).hasSize(left);
  }

  @Test
  void youngerResourceIsNotServed() {
    var cluster = new DrainedCluster(3);
    cluster.served = Optional.of("older");

    assertThat(cluster.pass(10).status().reason()).isEqualTo("AnotherGuardActive");
    assertThat(cluster.objects.list()).isEmpty();
  }

  @Test
  void withoutRightsTheStatusNamesTheChartValue() {
    var cluster = new DrainedCluster(3);

    var step = DrainGuard.DISABLED.plan(cluster.topology(), Optional.empty());

    assertThat(step.status().message()).contains("maintenance.enabled=true");
  }

  @Test
  void budgetGoesWithTheGuardAndReturnsWithIt() {
    var cluster = DrainedCluster.of(3).drain("cp-2").pass(10);

    assertThat(cluster.objects.list()).containsOnlyKeys("cp-1", "cp-3");
    assertThat(cluster.uncordon("cp-2").pass(4).status().guarded()).contains("cp-2");
  }

  @Test
  void budgetGoesAlsoIfTheUserDeletesTheGuard() {
    var cluster = DrainedCluster.of(3).drain("cp-2").deleteGuard("cp-2");

    assertThat(cluster.pass(2).objects.list()).containsOnlyKeys("cp-1", "cp-3");
  }

  @Test
  void terminatingDetectorOfADeadNodeIsRemoved() {
    var cluster = DrainedCluster.of(3).switchOff("cp-2").pass(60).cordon("cp-2");

    cluster.objects.leaveDetectorTerminating("cp-2");

    assertThat(cluster.pass(10).objects.list()).containsOnlyKeys("cp-1", "cp-3");
  }

  @Test
  void newLeaderKeepsThePermitOfANodeWithoutObjects() {
    var cluster = DrainedCluster.of(3).drain("cp-2").pass(10);

    var step = cluster.newOperator().plan(cluster.topology(), Optional.empty());

    assertThat(step.status().permit()).isNotNull().isEqualTo(cluster.status().permit());
    assertThat(step.status().gone()).isEqualTo(cluster.status().gone());
  }

  @Test
  void releasedNodeGetsNoGuardWhenTheStatusIsLost() {
    var cluster = DrainedCluster.of(3).cordon("cp-1", "cp-3").drain("cp-2").pass(10);

    assertThat(cluster.loseStatus().pass(10).status().unguarded()).containsExactly("cp-2");
  }
}
