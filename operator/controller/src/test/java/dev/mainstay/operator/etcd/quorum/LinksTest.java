package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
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
}
