package dev.mainstay.operator.etcd.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.mainstay.api.v1alpha1.EtcdTopologySpec.ActionMode;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import dev.mainstay.operator.status.Layout;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** When the operator removes a member, and what the resource says until then. */
class MemberRemovalTest {
  private static final String BLOCKS =
      "Member cp-3 (0000000000000003) has lost its Node, and will block the join";
  private static final String COMMAND = "member remove 0000000000000003";

  private final RepairedCluster cluster = new RepairedCluster(3).seconds(30);

  @Test
  void memberGoesAfterAMinuteOfSilenceAlthoughEtcdStillCallsItActive() {
    // Given
    cluster.etcd.peersStayActive = true;
    cluster.lose(3);
    List<String> early = List.copyOf(cluster.seconds(60).calls);
    String announced = cluster.notes;

    // When
    cluster.seconds(30);

    // Then
    assertThat(early).isEmpty();
    assertThat(announced).contains(BLOCKS, "Mainstay will remove it").doesNotContain(COMMAND);
    assertThat(cluster.calls).containsExactly("remove 3");
    assertThat(cluster.results()).containsExactly(Result.Succeeded);
    assertThat(cluster.notes).isEmpty();
    assertThat(
            cluster
                .metrics
                .get("mainstay.etcd.repairs")
                .tag("result", "Succeeded")
                .counter()
                .count())
        .isOne();
  }

  @Test
  void silenceBeforeTheDeletionCounts() {
    // Given
    cluster.etcd.part(3).fate = Fate.DOWN;
    cluster.seconds(90).deleteNode(3);

    // When, Then
    assertThat(cluster.seconds(15).calls).containsExactly("remove 3");
  }

  static Stream<Arguments> obstacles() {
    return Stream.of(
        row("Observe", COMMAND, c -> c.mode = ActionMode.Observe),
        row("Recommend", COMMAND, c -> c.mode = ActionMode.Recommend),
        row("chart", "maintenance.enabled=true", c -> c.newLeader(false)),
        row("paused", "spec.paused", c -> c.paused = true),
        row("Node never recorded", COMMAND, c -> c.status = null),
        row("Node only missing in the cache", BLOCKS, c -> c.uids.put("cp-3", "uid-3")),
        row("Node not readable", BLOCKS, c -> c.nodesReadable = false),
        row("RKE2", COMMAND, c -> c.etcd.layout = Layout.RKE2),
        row("unknown layout", "distribution's tools", c -> c.etcd.layout = Layout.OTHER),
        row("no metrics", "leader's metrics", c -> c.etcd.metrics = false),
        row("speaks TLS", "sign of life", c -> c.etcd.part(3).hidden = Failure.SERVER_UNTRUSTED),
        row("only peers hear it", "sign of life", MemberRemovalTest::runUnreachable),
        row(
            "pages without counters",
            "sign of life",
            c -> {
              runUnreachable(c);
              c.etcd.counters = false;
            }),
        row("no quorum", "quorum", c -> c.etcd.part(2).fate = Fate.DOWN),
        row("quorum not seen", "quorum", c -> c.etcd.part(2).hidden = Failure.TIMEOUT),
        row("lists differ", BLOCKS, c -> c.etcd.part(2).otherView = true),
        row("old round", "older than", c -> c.etcd.age = Duration.ofSeconds(11)),
        row("NOSPACE", "alarm", c -> c.etcd.errors = List.of("memberID:1 alarm:NOSPACE")),
        row("CORRUPT", "alarm", c -> c.etcd.errors = List.of("memberID:1 alarm:CORRUPT")));
  }

  private static Arguments row(String name, String note, Consumer<RepairedCluster> change) {
    return argumentSet(name, note, change);
  }

  private static void runUnreachable(RepairedCluster cluster) {
    cluster.etcd.part(3).fate = Fate.UP;
    cluster.etcd.part(3).hidden = Failure.TIMEOUT;
  }

  @ParameterizedTest
  @MethodSource("obstacles")
  void memberStaysAndTheResourceSaysWhy(String note, Consumer<RepairedCluster> change) {
    // Given
    cluster.lose(3);
    change.accept(cluster);

    // When
    cluster.seconds(180);

    // Then
    assertThat(cluster.calls).isEmpty();
    assertThat(cluster.notes).contains(BLOCKS, note);
    assertThat(cluster.status != null).isEqualTo(cluster.mode == ActionMode.Repair);
  }

  @Test
  void deletionIsForgottenOnceTheMemberWorksOnItsNewNode() {
    // Given
    cluster.deleteNode(3);
    cluster.seconds(120).registerNode(3);
    cluster.seconds(15).etcd.part(3).fate = Fate.DOWN;

    // When
    cluster.seconds(300);

    // Then
    assertThat(cluster.calls).isEmpty();
    assertThat(cluster.notes).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void earlyJoinThatLooksAliveRemovesNothingUntilTheReset(ActionMode mode) {
    // Given
    cluster.mode = mode;
    cluster.lose(3);
    cluster.seconds(30).registerNode(3);
    for (int crashes = 0; crashes < 4; crashes++) {
      runUnreachable(cluster);
      cluster.seconds(15).etcd.part(3).fate = Fate.DOWN;
      cluster.seconds(45);
    }
    List<String> early = List.copyOf(cluster.calls);
    String advice = cluster.notes;

    // When
    cluster.seconds(30);

    // Then
    assertThat(early).isEmpty();
    assertThat(advice)
        .contains(BLOCKS, "new Node cp-3", "kubeadm reset", "join again")
        .doesNotContain(COMMAND);
    if (mode == ActionMode.Repair) {
      assertThat(cluster.calls).containsExactly("remove 3");
      assertThat(cluster.status.actions().getFirst().message()).contains("kubeadm reset");
    } else {
      assertThat(cluster.notes).contains(BLOCKS, COMMAND);
    }
  }

  @Test
  void deletedNodeThatTheProbesStillKnowIsNoNewNode() {
    // Given
    cluster.etcd.part(3).fate = Fate.DOWN;
    cluster.seconds(30);

    // When
    cluster.uids.remove("cp-3");
    cluster.seconds(1);

    // Then
    assertThat(cluster.notes).contains(BLOCKS).doesNotContain("new Node");
  }

  /** kubeadm promotes the member before the kubelet registers the Node. */
  @Test
  void memberThatNeverHadANodeMayBeJoiningUntilItIsDead() {
    // Given
    var joining = new RepairedCluster(3);
    joining.lose(3);

    // When
    String early = joining.seconds(45).notes;

    // Then
    assertThat(early).isEmpty();
    assertThat(joining.seconds(45).notes).contains(BLOCKS, COMMAND);
  }

  @Test
  void warningOutlastsANewNodeAndARestart() {
    // Given
    cluster.mode = ActionMode.Observe;
    cluster.lose(3);
    cluster.seconds(30).registerNode(3);

    // When
    cluster.etcd.restarted().round();

    // Then
    assertThat(cluster.seconds(90).notes).contains(BLOCKS, COMMAND);
  }

  @Test
  void thirdFailureLeavesTheRemovalToAPersonAlsoUnderANewLeader() {
    // Given
    cluster.callsWork = false;
    cluster.lose(3);
    int inFirstMinute = cluster.seconds(120).calls.size();

    // When
    cluster.seconds(300).newLeader(true);

    // Then
    assertThat(inFirstMinute).isOne();
    assertThat(cluster.seconds(600).calls).hasSize(3);
    assertThat(cluster.status.actions())
        .allMatch(r -> r.message().contains("Failed: no answer in time"));
    assertThat(cluster.notes).contains("attempts have failed", COMMAND);
  }

  @Test
  void requestWithoutAnswerIsJudgedByItsEffect() {
    // Given
    cluster.callsAnswered = false;
    cluster.lose(3);

    // When, Then
    assertThat(cluster.seconds(300).results()).containsExactly(Result.Succeeded);
  }

  @Test
  void nextLeaderEndsTheRepairOfOneThatDied() {
    // Given
    cluster.afterWrite = () -> false;
    cluster.lose(3);
    cluster.seconds(75).afterWrite = () -> true;

    // When
    cluster.newLeader(true);

    // Then
    assertThat(cluster.seconds(90).results()).containsExactly(Result.Failed, Result.Succeeded);
  }

  @Test
  void memberThatReturnsDuringTheWriteStays() {
    // Given
    cluster.lose(3);
    cluster.afterWrite =
        () -> {
          runUnreachable(cluster);
          cluster.etcd.round();
          return true;
        };

    // When, Then
    assertThat(cluster.seconds(180).calls).isEmpty();
    assertThat(cluster.results()).containsExactly(Result.Failed);
  }

  @Test
  void ownRemovalIsNotAlsoRecommended() {
    // Given
    cluster.lose(3);
    EtcdTopologyStatus status =
        cluster.seconds(30).topology().getStatus().withAdvice(cluster.etcd.plan(), null);

    // When, Then
    assertThat(status.plannedActions()).hasSize(1);
    assertThat(Recommender.withoutOwnRemovals(status).plannedActions()).isEmpty();
  }
}
