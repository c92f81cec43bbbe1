package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.MemberStatus.IfLost;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** A round takes two seconds. The seed shifts the heartbeats against the rounds. */
class LinksTest {
  @RepeatedTest(30)
  void droppedLinkIsNamedWithinSevenRounds(RepetitionInfo repetition) {
    // Given
    int seed = repetition.getCurrentRepetition();
    SimulatedEtcd sim = SimulatedEtcd.withDown(seed % 3 == 0 ? 5 : 3, 0);
    sim.links.seed = seed;
    sim.rounds(20 + seed);

    // When
    sim.links.drop(1, 2);

    // Then
    assertThat(sim.rounds(7).links().broken()).as("seed %d", seed).containsExactly(Link.of(2, 3));
  }

  @RepeatedTest(30)
  void workingLinksAreNeverDoubted(RepetitionInfo repetition) {
    // Given
    int seed = repetition.getCurrentRepetition();
    int voters = 3 + seed % 5;
    SimulatedEtcd sim = SimulatedEtcd.withDown(voters, 0);
    sim.links.seed = seed;

    for (int i = 0; i < 60; i++) {
      // When
      Links links = sim.round(2 + i * seed % 3).links();

      // Then
      assertThat(links.working()).as("seed %d", seed).hasSize(voters * (voters - 1) / 2);
    }
  }

  @Test
  void memberThatGoesAndComesBreaksNoLink() {
    // Given
    SimulatedEtcd sim = SimulatedEtcd.withDown(5, 0);

    for (int i = 0; i < 60; i++) {
      // When
      Links links = sim.set(4, i / 11 % 2 == 0 ? Fate.UP : Fate.DOWN).round(2).links();

      // Then
      assertThat(links.broken()).as("round %d", i).isEmpty();
      assertThat(links.deaf()).as("round %d", i).isEmpty();
    }
  }

  @RepeatedTest(30)
  void returnedMemberCountsOnlyWhenEveryConnectionDelivers(RepetitionInfo repetition) {
    // Given
    int seed = repetition.getCurrentRepetition();
    int voters = seed % 3 == 0 ? 5 : 3;
    SimulatedEtcd sim = cutOffForAMinute(voters);
    sim.links.seed = seed;
    sim.links.stall(1, 2);
    sim.links.stall(0, 2);

    for (int i = 0; i < 45; i++) {
      // When
      if (i == 10 + seed) {
        sim.links.retransmit(0, 2);
      }
      TopologyView view = sim.round(2);

      // Then
      assertThat(view.faultToleranceNow())
          .as("seed %d, round %d", seed, i)
          .hasValue(voters / 2 - 1);
    }
    sim.links.retransmit(1, 2);
    assertThat(sim.rounds(4 * voters).faultToleranceNow()).hasValue(voters / 2);
  }

  @Test
  void peerThatWasInactiveInThePeriodProvesNothing() {
    // Given
    SimulatedEtcd sim = cutOffForAMinute(3);
    sim.links.stall(1, 2);
    sim.links.refuse(1, 2);
    sim.rounds(10);

    // When
    sim.links.heal();

    // Then
    assertThat(sim.rounds(4).faultToleranceNow()).hasValue(0);
  }

  @Test
  void leaderIsNeededUntilTheLinksAreConfirmed() {
    SimulatedEtcd sim = cutOffForAMinute(3);

    assertThat(sim.rounds(4).ifLost(sim.finding(0))).isEqualTo(IfLost.Unknown);
    assertThat(sim.view().ifLost(sim.finding(2))).isEqualTo(IfLost.QuorumKept);
    assertThat(sim.rounds(5).ifLost(sim.finding(0))).isEqualTo(IfLost.QuorumKept);
  }

  @Test
  void withoutMetricsAReturnedMemberCountsAtOnce() {
    SimulatedEtcd sim = cutOffForAMinute(3);
    sim.links.unreadable.addAll(List.of(0, 1, 2));

    assertThat(sim.rounds(2).faultToleranceNow()).hasValue(1);
  }

  private static SimulatedEtcd cutOffForAMinute(int voters) {
    SimulatedEtcd sim = SimulatedEtcd.withDown(voters, 0);
    sim.rounds(10);
    sim.set(2, Fate.DOWN).rounds(30);
    return sim.set(2, Fate.UP);
  }
}
