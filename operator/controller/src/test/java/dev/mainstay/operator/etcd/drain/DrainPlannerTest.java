package dev.mainstay.operator.etcd.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.kube.NodeState;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which drain ends, and when. */
class DrainPlannerTest {
  private static final Progress STUCK = new Progress(List.of("The endpoint is paused."), List.of());

  private static Arguments row(
      String name, int members, Consumer<DrainedCluster> story, String state) {
    return Arguments.argumentSet(name, members, story, state);
  }

  static Stream<Arguments> cases() {
    return Stream.of(
        row(
            "three at once",
            3,
            c -> c.drain("cp-1", "cp-2", "cp-3").pass(60),
            "cp-1 Released; [cp-1]; [cp-2 PermitTaken, cp-3 PermitTaken]"),
        row(
            "one permit also with five",
            5,
            c -> c.drain("cp-2", "cp-3").pass(60),
            "cp-2 Released; [cp-2]; [cp-3 PermitTaken]"),
        row(
            "a cordon is no request",
            3,
            c -> c.cordon("cp-1", "cp-3").drain("cp-2").pass(10),
            "cp-2 Released; [cp-2]; []"),
        row(
            "no permit before a new round",
            3,
            c -> c.drain("cp-2").reconcile().reconcile(),
            "free; []; [cp-2 Checking]"),
        row(
            "no release before a new round",
            3,
            c -> c.drain("cp-2").pass(4).reconcile().reconcile(),
            "cp-2 MovingTraffic; []; [cp-2 Checking]"),
        row(
            "the next needs 30 good seconds",
            3,
            c -> c.drain("cp-1", "cp-2").pass(10).uncordon("cp-1").pass(30),
            "free; []; [cp-2 Settling]"),
        row(
            "the oldest is next",
            3,
            c -> c.drain("cp-1", "cp-3").pass(10).drain("cp-2").uncordon("cp-1").pass(50),
            "cp-3 Released; [cp-3]; [cp-2 PermitTaken]"),
        row(
            "time returns no permit",
            3,
            c -> c.drain("cp-2").pass(400),
            "cp-2 Released; [cp-2]; []"),
        row(
            "another node is dead",
            3,
            c -> c.switchOff("cp-3").drain("cp-2").pass(60),
            "free; []; [cp-2 ToleranceExhausted]"),
        row(
            "one of five is dead",
            5,
            c -> c.switchOff("cp-3").drain("cp-2").pass(10),
            "cp-2 Released; [cp-2]; []"),
        row("two voters", 2, c -> c.drain("cp-2").pass(60), "free; []; [cp-2 ToleranceExhausted]"),
        row(
            "the node has just died",
            3,
            c -> c.switchOff("cp-3").drain("cp-3").pass(10),
            "cp-3 Released; [cp-3]; []"),
        row(
            "a broken node needs no permit",
            3,
            c -> c.switchOff("cp-3").pass(40).drain("cp-2", "cp-3").pass(6),
            "free; [cp-3]; [cp-2 ToleranceExhausted]"),
        row(
            "a broken node counts as gone afterwards",
            3,
            c -> c.switchOff("cp-3").pass(40).drain("cp-2", "cp-3").pass(6).boot("cp-3").pass(60),
            "free; [cp-3]; [cp-2 NodeCordoned]"),
        row(
            "a member that its peers see is not broken",
            3,
            c -> c.drain("cp-2", "cp-3").pass(10).member("cp-3", Fate.HIDDEN).pass(60),
            "cp-2 Released; [cp-2]; [cp-3 PermitTaken]"),
        row(
            "a member that is active without traffic is broken",
            3,
            c -> c.keepThirdActive().switchOff("cp-3").pass(120).drain("cp-2", "cp-3").pass(6),
            "free; [cp-3]; [cp-2 ToleranceExhausted]"),
        row(
            "a member that is active with traffic is not broken",
            3,
            c ->
                c.keepThirdActive()
                    .drain("cp-2", "cp-3")
                    .pass(10)
                    .member("cp-3", Fate.HIDDEN)
                    .pass(120),
            "cp-2 Released; [cp-2]; [cp-3 PermitTaken]"),
        row(
            "only the leader can tell that a member is silent",
            3,
            c -> {
              c.keepThirdActive().drain("cp-2", "cp-3").pass(10);
              c.sim.links.unreadable.add(0);
              c.member("cp-3", Fate.HIDDEN).pass(120);
            },
            "cp-2 Released; [cp-2]; [cp-3 PermitTaken]"),
        row(
            "a second node dies during the drain",
            3,
            c -> c.drain("cp-2").pass(6).switchOff("cp-3").pass(4),
            "free; []; [cp-2 ToleranceExhausted]"),
        row(
            "one bad round costs no 30 seconds",
            3,
            c ->
                c.drain("cp-2")
                    .pass(4)
                    .member("cp-3", Fate.HIDDEN)
                    .pass(2)
                    .member("cp-3", Fate.UP)
                    .pass(6),
            "cp-2 Released; [cp-2]; []"),
        row(
            "cancelled and uncordoned",
            3,
            c -> c.drain("cp-2").pass(4).uncordon("cp-2").pass(2),
            "free; []; []"),
        row(
            "a deleted guard ends the drain",
            2,
            c -> c.drain("cp-2").pass(4).deleteGuard("cp-2").pass(4),
            "free; [cp-2]; []"),
        row(
            "the escape of another stops the holder",
            3,
            c -> c.drain("cp-2", "cp-3").pass(6).deleteGuard("cp-3").pass(10),
            "free; [cp-3]; [cp-2 NodeCordoned]"),
        row(
            "a deleted Node returns the permit",
            5,
            c -> c.drain("cp-2", "cp-3").pass(10).switchOff("cp-2").deleteNode("cp-2").pass(50),
            "cp-3 Released; [cp-2, cp-3]; []"),
        row(
            "the member of a deleted Node stays gone",
            3,
            c -> c.drain("cp-2", "cp-3").pass(10).deleteNode("cp-2").pass(60),
            "free; [cp-2]; [cp-3 NodeCordoned]"));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void drainEndsOnlyWhenItIsSafe(int members, Consumer<DrainedCluster> story, String state) {
    var cluster = DrainedCluster.of(members);

    story.accept(cluster);

    assertThat(cluster.state()).isEqualTo(state);
  }

  static Stream<Arguments> obstacles() {
    return Stream.of(
        row("paused endpoint", 3, c -> c.traffic = STUCK, "The endpoint is paused."),
        row("paused resource", 3, c -> c.paused = true, "spec.paused"),
        row("failed move", 3, c -> c.moveResult = Status.UNAVAILABLE, "failed: not moved."),
        row("dead node", 3, c -> c.switchOff("cp-3"), "Repair these members first: cp-3."),
        row("two voters", 2, _ -> {}, "add a member"),
        row("broken link", 3, c -> c.sim.links.refuse(1, 2), "cannot reach each other"),
        row(
            "very long cause",
            3,
            c -> c.traffic = new Progress(List.of("x".repeat(2000)), List.of()),
            "xxx"),
        row(
            "broken node that an address needs",
            3,
            c ->
                c.member("cp-1", Fate.DOWN).prober.addresses =
                    _ -> new AddressSurvival.Outlook(ConditionStatus.FALSE, "no other holder"),
            "no other holder"));
  }

  @ParameterizedTest
  @MethodSource("obstacles")
  void waitingDrainNamesCauseAndEscape(
      int members, Consumer<DrainedCluster> obstacle, String cause) {
    var cluster = DrainedCluster.of(members);
    obstacle.accept(cluster);

    String message = cluster.drain("cp-1").pass(60).status().waiting().getFirst().message();

    assertThat(cluster.drained).isEmpty();
    assertThat(message)
        .contains(cause)
        .hasSizeLessThanOrEqualTo(1024)
        .endsWith("kubectl -n mainstay-system delete pod mainstay-drain-guard-cp-1");
    assertThat(cluster.events)
        .filteredOn(event -> event.endsWith(message))
        .hasSize(cluster.paused ? 0 : 1);
  }

  @Test
  void statusCallsNoNodeSafeBeforeTheGuardDoes() {
    // Given a guard pod that starts long after the uncordon
    DrainedCluster cluster = DrainedCluster.of(3).drain("cp-1").pass(10).uncordon("cp-1").pass(2);
    cluster.objects.set("cp-1", Role.GUARD, "Pending");
    cluster.pass(40);

    // When
    cluster.objects.set("cp-1", Role.GUARD, "Running");

    // Then
    assertThat(cluster.pass(10).prober.status().disruption().nodes()).doesNotContain("cp-2");
    assertThat(cluster.pass(26).prober.status().disruption().nodes()).contains("cp-2");
    assertThat(cluster.drain("cp-2").pass(10).drained).containsExactly("cp-2");
  }

  @Test
  void returnOfANodeWarnsNoDrainThatWaits() {
    // Given
    DrainedCluster cluster = DrainedCluster.of(3).drain("cp-1", "cp-2").pass(10);

    // When
    cluster.uncordon("cp-1").pass(50);

    // Then
    assertThat(cluster.drained).containsExactly("cp-2");
    assertThat(cluster.events).noneMatch(event -> event.startsWith("Warning"));
  }

  @Test
  void leadershipGoesToANodeThatIsNotDrained() {
    var cluster = DrainedCluster.of(3).drain("cp-1", "cp-2").pass(10);

    assertThat(cluster.sim.leader()).isEqualTo(3);
    assertThat(cluster.status().leaderMoves())
        .extracting(GuardStatus.LeaderMove::term)
        .containsExactly(7L);
    assertThat(cluster.events).noneMatch(event -> event.startsWith("Warning"));
  }

  @Test
  void drainedNodeHandsTheLeadershipOverAgain() {
    var cluster = DrainedCluster.of(3).drain("cp-1").pass(10);

    cluster.sim.preferredLeader = 0;
    cluster.sim.term++;
    cluster.pass(4);

    assertThat(cluster.sim.leader()).isEqualTo(2);
    assertThat(cluster.state()).isEqualTo("cp-1 Released; [cp-1]; []");
  }

  @Test
  void memberOfADeletedNodeStaysGoneUnderTheNameThatK3sGivesIt() {
    var cluster = new DrainedCluster(3);
    cluster.sim.names.put(1, "cp-2-1a2b3c4d");

    cluster.pass(40).drain("cp-2", "cp-3").pass(10).deleteNode("cp-2").pass(60);

    assertThat(cluster.state()).isEqualTo("free; [cp-2]; [cp-3 NodeCordoned]");
  }

  @Test
  void stepsThatCanNeverWorkAreSkippedWithAWarning() {
    var cluster = DrainedCluster.of(3);
    cluster.moveResult = Status.PERMISSION_DENIED;
    cluster.traffic = new Progress(List.of(), List.of("It is the only holder."));

    cluster.drain("cp-1").pass(10);

    assertThat(cluster.drained).containsExactly("cp-1");
    assertThat(cluster.events)
        .filteredOn(event -> event.startsWith("Warning StepSkipped"))
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 4, 6, 8})
  void nextOperatorContinuesFromTheStatus(int seconds) {
    var cluster = DrainedCluster.of(3).drain("cp-1", "cp-2").pass(seconds);

    cluster.diesAfterWrite = true;
    cluster.pass(14);

    assertThat(cluster.state()).isEqualTo("cp-1 Released; [cp-1]; [cp-2 PermitTaken]");
    assertThat(cluster.sim.leader()).isEqualTo(3);
  }

  @Test
  void oldRoundReleasesNobody() {
    var cluster = DrainedCluster.of(3).drain("cp-2").pass(6);

    cluster.prober.rounds(1).frozen(Duration.ofSeconds(20));

    assertThat(cluster.reconcile().state())
        .isEqualTo("cp-2 MovingTraffic; []; [cp-2 StaleObservation]");
  }

  @Test
  void statusListsNoOtherNodeDuringAPermit() {
    EtcdTopologyStatus status = DrainedCluster.of(5).drain("cp-2").pass(4).prober.status();

    assertThat(status.disruption().allowed()).isFalse();
    assertThat(status.disruption().nodes()).containsExactly("cp-2");
    assertThat(status.members()).filteredOn(member -> member.safeToDisrupt()).hasSize(1);
  }

  @Test
  void statusListsTheHolderAlsoWhileAnotherDrainWaits() {
    var cluster = DrainedCluster.of(3).drain("cp-2", "cp-3").pass(10);

    assertThat(cluster.prober.status().disruption().nodes()).containsExactly("cp-2");
    assertThat(cluster.switchOff("cp-1").pass(2).prober.status().disruption().nodes()).isEmpty();
  }

  @Test
  void nodeWhoseMemberWasRemovedNeedsNoPermit() {
    var cluster = new DrainedCluster(2);
    cluster.sim.otherNodes.add(EtcdSamples.node("cp-3", "192.0.2.13", true));
    cluster.nodes.put("cp-3", new NodeState("uid", "boot", false, true));

    assertThat(cluster.pass(40).drain("cp-3").pass(6).state()).isEqualTo("free; [cp-3]; []");
  }

  @Test
  void withAnExternalEtcdTheNodesOfTheAddressAreGuarded() {
    var cluster = new DrainedCluster(3);
    cluster.sim.nodesGone.addAll(Set.of(0, 1, 2));
    cluster.prober.addresses =
        new AddressSurvival() {
          @Override
          public AddressSurvival.Outlook ifLost(String node) {
            return AddressSurvival.Outlook.SURVIVES;
          }

          @Override
          public Set<String> nodes() {
            return cluster.nodes.keySet();
          }
        };
    cluster.pass(40).drain("cp-1", "cp-2", "cp-3").pass(10);

    cluster.nodes.put("cp-3", new NodeState("uid", "boot", true, false));

    assertThat(cluster.pass(4).state())
        .isEqualTo("cp-1 Released; [cp-1, cp-3]; [cp-2 PermitTaken]");
    assertThat(cluster.status().leaderMoves()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"3, 2", "400, 3"})
  void successorWithASlowDiskIsTheLastChoice(int millisOfSecond, long leader) {
    // Given
    var cluster = new DrainedCluster(3);
    cluster.sim.disks.take(3, millisOfSecond, 3);

    // When
    cluster.pass(60).drain("cp-1").pass(20);

    // Then
    assertThat(cluster.sim.leader()).isEqualTo(leader);
  }
}
