package dev.mainstay.operator.etcd.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.PlannedAction;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.PlannedAction.Blocker;
import dev.mainstay.api.v1alpha1.PlannedAction.Gate;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import dev.mainstay.operator.status.Layout;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the recommendations, and that each gate can block an action on its own. */
class RecommenderTest {
  private static final String IN_CP_1 =
      "kubectl -n kube-system exec etcd-cp-1 -- etcdctl --endpoints=https://127.0.0.1:2379"
          + " --cacert=/etc/kubernetes/pki/etcd/ca.crt"
          + " --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt"
          + " --key=/etc/kubernetes/pki/etcd/healthcheck-client.key ";
  private static final Space FRAGMENTED = new Space(1024L << 20, 100L << 20, 2L << 30);

  private SimulatedRounds cluster = SimulatedRounds.ofThree();

  @Test
  void healthyClusterNeedsNoAction() {
    assertThat(SimulatedRounds.ofThree().minutes(20).plan()).isEmpty();
  }

  @Test
  void orphanIsRemovedById() {
    // When
    PlannedAction action = only(orphan().minutes(20));

    // Then
    assertThat(action.type()).isEqualTo(ActionType.RemoveOrphan);
    assertThat(action.memberId()).isEqualTo("0000000000000004");
    assertThat(action.since()).isEqualTo("2026-11-21T10:00:15Z");
    assertThat(action.blockedBy()).isNull();
    assertThat(action.command()).isEqualTo(IN_CP_1 + "member remove 0000000000000004");
  }

  @ParameterizedTest
  @CsvSource({"DOWN, true", "UP, false"})
  void trafficDecidesWhenTheOthersCallTheOrphanActiveForEver(Fate fate, boolean removed) {
    // Given
    cluster = orphan();
    cluster.peersStayActive = true;
    cluster.part(4).fate = fate;
    cluster.part(4).hidden = Failure.TIMEOUT;

    // When
    List<PlannedAction> plan = cluster.minutes(20).plan();

    // Then
    assertThat(plan.stream().filter(action -> action.command() != null).map(PlannedAction::type))
        .isEqualTo(removed ? List.of(ActionType.RemoveOrphan) : List.of());
  }

  /** Each case triggers one gate. Some also trigger others, which is correct. */
  @ParameterizedTest
  @EnumSource(
      names = {
        "NotPaused",
        "ObservationFresh",
        "QuorumProven",
        "OneCluster",
        "ViewsAgree",
        "MembershipSettled",
        "NodesKnown",
        "NoNodeJoining",
        "NoOtherLearner",
        "GraceOver"
      })
  void eachGateBlocksRemovalAlone(Gate gate) {
    // Given
    cluster = gate == Gate.GraceOver ? orphan().minutes(14) : orphan().minutes(20);
    switch (gate) {
      case NotPaused -> cluster.paused = true;
      case ObservationFresh -> cluster.age = Duration.ofSeconds(11);
      case QuorumProven -> cluster.part(2).fate = Fate.DOWN;
      case OneCluster -> cluster.part(2).otherCluster = true;
      case ViewsAgree -> cluster.part(2).otherView = true;
      case NodesKnown -> cluster.apiReachable = false;
      case NoNodeJoining -> cluster.extraNodes = 1;
      case MembershipSettled -> cluster.parts.add(new SimulatedRounds.Part(Fate.UP));
      case NoOtherLearner -> {
        cluster.parts.add(new SimulatedRounds.Part(Fate.LEARNER));
        cluster.minutes(11);
      }
      default -> {}
    }

    // When
    PlannedAction action = of(cluster.confirmed(), ActionType.RemoveOrphan);

    // Then
    assertThat(gates(action)).contains(gate);
    assertThat(action.command()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"62, false", "63, true"})
  void roundStaysFreshLongerWithLongInterval(int age, boolean closed) {
    // Given
    cluster = orphan().minutes(20);
    cluster.fresh = Duration.ofSeconds(62);
    cluster.age = Duration.ofSeconds(age);

    // When, Then
    assertThat(gates(only(cluster)).contains(Gate.ObservationFresh)).isEqualTo(closed);
  }

  @Test
  void oneDifferingMemberListBlocksRemoval() {
    // Given
    cluster = orphan();
    cluster.parts.add(new SimulatedRounds.Part(Fate.UP));
    cluster.parts.add(new SimulatedRounds.Part(Fate.UP));
    cluster.minutes(30);
    cluster.part(2).otherView = true;

    // When
    PlannedAction action = of(cluster.confirmed(), ActionType.RemoveOrphan);

    // Then
    assertThat(gates(action)).containsExactly(Gate.ViewsAgree);
  }

  @Test
  void memberWhoseNodeExistsIsNeverAnOrphan() {
    // Given
    cluster.part(3).fate = Fate.DOWN;

    // When, Then
    assertThat(cluster.minutes(60).plan()).isEmpty();
  }

  @Test
  void externalMemberIsNeverAnOrphan() {
    // Given
    cluster = orphan();
    cluster.external = true;

    // When, Then
    assertThat(cluster.minutes(60).plan()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"UNSTARTED_LEARNER, 1000000, true", "LEARNER, 100, true", "LEARNER, 990000, false"})
  void learnerWithoutProgressIsNamed(Fate fate, long index, boolean named) {
    // Given
    cluster = SimulatedRounds.of(Fate.UP, Fate.UP, Fate.UP, fate);
    cluster.part(4).index = index;

    // When
    List<PlannedAction> plan = cluster.minutes(20).plan();

    // Then
    assertThat(plan).hasSize(named ? 1 : 0).allMatch(a -> a.type() == ActionType.EvictLearner);
  }

  @Test
  void learnerWithProgressIsKept() {
    // Given
    cluster = SimulatedRounds.of(Fate.UP, Fate.UP, Fate.UP, Fate.LEARNER);
    cluster.part(4).index = 100;
    for (int i = 0; i < 20; i++) {
      cluster.part(4).index += 1000;

      // When, Then
      assertThat(cluster.minutes(1).plan()).isEmpty();
    }
  }

  @Test
  void leadershipMovesAwayFromCordonedNode() {
    // Given
    cluster = SimulatedRounds.ofThree().minutes(20);
    cluster.cordoned.addAll(List.of("cp-1", "cp-2"));

    // When
    PlannedAction action = only(cluster.confirmed());

    // Then
    assertThat(action.type()).isEqualTo(ActionType.MoveLeader);
    assertThat(action.command()).isEqualTo(IN_CP_1 + "move-leader 0000000000000003");
  }

  @ParameterizedTest
  @EnumSource(names = {"LeaderSettled", "SuccessorReady"})
  void eachGateBlocksMoveAlone(Gate gate) {
    // Given
    SimulatedRounds cluster =
        SimulatedRounds.ofThree().minutes(gate == Gate.LeaderSettled ? 5 : 20);
    cluster.cordoned.addAll(
        gate == Gate.SuccessorReady ? List.of("cp-1", "cp-2", "cp-3") : List.of("cp-1"));

    // When
    PlannedAction action = only(cluster.confirmed());

    // Then
    assertThat(gates(action)).containsExactly(gate);
  }

  @Test
  void timeoutOfDefragmentationFitsSizeOfFile() {
    // Given
    cluster.part(2).space = FRAGMENTED;

    // When
    PlannedAction action = only(cluster.minutes(20));

    // Then
    assertThat(action.command())
        .startsWith("kubectl -n kube-system exec etcd-cp-2 -- etcdctl ")
        .endsWith(" defrag --command-timeout=3m");
  }

  @Test
  void noDefragmentationDuringABackup() {
    // Given
    cluster.part(2).space = FRAGMENTED;
    cluster.backupRuns = true;

    // When, Then
    assertThat(gates(only(cluster.minutes(20)))).containsExactly(Gate.NoBackupRunning);
  }

  @Test
  void noDefragmentationWithoutFaultTolerance() {
    // Given
    cluster.part(2).space = FRAGMENTED;
    cluster.part(3).fate = Fate.DOWN;

    // When, Then
    assertThat(gates(only(cluster.minutes(20)))).containsExactly(Gate.ToleranceKept);
  }

  @Test
  void leaderIsDefragmentedLastAndAfterMove() {
    // Given
    cluster.part(1).space = FRAGMENTED;

    // When
    List<PlannedAction> plan = cluster.minutes(20).plan();

    // Then
    assertThat(plan)
        .extracting(PlannedAction::type)
        .containsExactly(ActionType.MoveLeader, ActionType.Defragment);
    assertThat(plan.getFirst().command()).endsWith("move-leader 0000000000000002");
    assertThat(gates(plan.getLast())).containsExactly(Gate.LeaderLast, Gate.OneAtATime);
  }

  @ParameterizedTest(name = "{0} MiB of {1} MiB, {2}")
  @CsvSource({
    "1000, 2048, memberID:1 alarm:NOSPACE, ''",
    "1700, 2048, memberID:1 alarm:NOSPACE, SpaceFreed",
    "1000, 0,    memberID:1 alarm:NOSPACE, ''",
    "1700, 0,    memberID:1 alarm:NOSPACE, SpaceFreed",
    "4000, 0,    memberID:1 alarm:NOSPACE, SpaceFreed",
    "1000, 2048, memberID:1 alarm:NOSPACE memberID:2 alarm:CORRUPT, NoCorruption"
  })
  void alarmIsDisarmedOnlyWithFreeSpaceAndIntactData(
      long size, long quota, String errors, String gate) {
    // Given
    cluster.errors = List.of(errors);
    cluster.part(3).space = new Space(size << 20, size << 20, quota << 20);

    // When
    PlannedAction action = only(cluster.minutes(20));

    // Then
    assertThat(action.type()).isEqualTo(ActionType.DisarmNoSpace);
    assertThat(gates(action).stream().map(Gate::name))
        .isEqualTo(gate.isEmpty() ? List.of() : List.of(gate));
    assertThat(action.command()).isEqualTo(gate.isEmpty() ? IN_CP_1 + "alarm disarm" : null);
  }

  @Test
  void onlyOneActionHasCommand() {
    // Given
    cluster = orphan().minutes(20);
    cluster.cordoned.add("cp-1");

    // When
    List<PlannedAction> plan = cluster.confirmed().plan();

    // Then
    assertThat(plan)
        .extracting(PlannedAction::type)
        .containsExactly(ActionType.RemoveOrphan, ActionType.MoveLeader);
    assertThat(gates(plan.getLast())).containsExactly(Gate.OneAtATime);
  }

  @Test
  void commandForExternalMemberUsesItsUrlAndFilesOfSecret() {
    // Given
    cluster.external = true;
    cluster.part(2).space = FRAGMENTED;

    // When, Then
    assertThat(only(cluster.minutes(20)).command())
        .isEqualTo(
            "NO_PROXY='*' etcdctl --endpoints=https://192.0.2.12:2379 --cacert=ca.crt --cert=tls.crt"
                + " --key=tls.key defrag --command-timeout=3m");
  }

  @ParameterizedTest
  @CsvSource({
    "KUBEADM, kubectl -n kube-system exec etcd-cp-2 -- etcdctl, /etc/kubernetes/pki/etcd/healthcheck-client.key",
    "RKE2,    kubectl -n kube-system exec etcd-cp-2 -- etcdctl, /var/lib/rancher/rke2/server/tls/etcd/server-client.key",
    "K3S,     NO_PROXY='*' etcdctl --endpoints=https://192.0.2.12:2379, /var/lib/rancher/k3s/server/tls/etcd/client.key"
  })
  void commandFitsLayout(Layout layout, String start, String key) {
    // Given
    cluster.layout = layout;
    cluster.part(2).space = FRAGMENTED;

    // When
    PlannedAction action = only(cluster.minutes(20));

    // Then
    assertThat(action.command()).startsWith(start).contains(" --key=" + key + " defrag");
    assertThat(action.why().contains("install")).isEqualTo(layout == Layout.K3S);
  }

  @ParameterizedTest(name = "{0}, node selected: {1}")
  @CsvSource({"OTHER, true", "KUBEADM, false"})
  void noCommandWhereNoneIsKnownToWork(Layout layout, boolean selected) {
    // Given
    cluster.layout = layout;
    cluster.part(2).space = FRAGMENTED;
    cluster.part(2).hasNode = selected;
    cluster.part(2).hasOtherNode = !selected;

    // When
    PlannedAction action = only(cluster.minutes(20));

    // Then
    assertThat(gates(action)).containsExactly(Gate.AskableMember);
    assertThat(action.command()).isNull();
  }

  /** Three voters that participate, and a fourth one whose node is gone. */
  private static SimulatedRounds orphan() {
    SimulatedRounds cluster = SimulatedRounds.of(Fate.UP, Fate.UP, Fate.UP, Fate.DOWN);
    cluster.part(4).hasNode = false;
    return cluster;
  }

  private static PlannedAction only(SimulatedRounds cluster) {
    List<PlannedAction> plan = cluster.plan();
    assertThat(plan).hasSize(1);
    return plan.getFirst();
  }

  private static PlannedAction of(SimulatedRounds cluster, ActionType type) {
    return cluster.plan().stream().filter(a -> a.type() == type).findFirst().orElseThrow();
  }

  private static List<Gate> gates(PlannedAction action) {
    List<Blocker> blockers = action.blockedBy();
    return blockers == null ? List.of() : blockers.stream().map(Blocker::gate).toList();
  }
}
