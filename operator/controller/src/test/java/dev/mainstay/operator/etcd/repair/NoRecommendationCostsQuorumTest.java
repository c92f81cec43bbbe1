package dev.mainstay.operator.etcd.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.PlannedAction;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import dev.mainstay.operator.testing.Seeded;
import java.util.List;
import java.util.Random;

/** In no state of a cluster may a recommended command lose the quorum or a living member. */
class NoRecommendationCostsQuorumTest {
  private static final Space FRAGMENTED = new Space(1024L << 20, 100L << 20, 2L << 30);
  private static final List<Failure> HIDDEN =
      List.of(
          Failure.TIMEOUT, Failure.REFUSED, Failure.CREDENTIALS_REJECTED, Failure.SERVER_UNTRUSTED);

  @Seeded(300)
  void recommendedCommandsKeepQuorum(int seed) {
    // Given
    var random = new Random(seed);
    List<Fate> all = List.of(Fate.values());
    Fate[] fates = new Fate[1 + random.nextInt(7)];
    for (int i = 0; i < fates.length; i++) {
      fates[i] = random.nextInt(3) > 0 ? Fate.UP : all.get(random.nextInt(5));
    }
    SimulatedRounds cluster = SimulatedRounds.of(fates);
    for (SimulatedRounds.Part part : cluster.parts) {
      if (part.runs() && random.nextInt(4) == 0) {
        part.hidden = HIDDEN.get(random.nextInt(HIDDEN.size()));
      }
      part.hasNode = (part.fate == Fate.UP && part.hidden == null) || random.nextInt(3) == 0;
      part.hasOtherNode = !part.hasNode && random.nextInt(4) == 0;
      part.index = part.learner() && random.nextBoolean() ? 100 : part.index;
    }
    cluster.metrics = random.nextInt(4) > 0;
    cluster.parts.forEach(p -> p.space = random.nextInt(3) == 0 ? FRAGMENTED : p.space);
    cluster.external = random.nextInt(4) == 0;

    // When
    List<PlannedAction> plan = cluster.minutes(20).plan();

    // Then
    long voters = cluster.parts.stream().filter(p -> !p.learner()).count();
    long up = cluster.parts.stream().filter(p -> p.fate == Fate.UP).count();
    assertThat(plan.stream().filter(a -> a.command() != null)).hasSizeLessThanOrEqualTo(1);
    for (PlannedAction action : plan) {
      if (action.command() != null) {
        SimulatedRounds.Part target =
            action.memberId() == null
                ? cluster.part(1)
                : cluster.part(Integer.parseInt(action.memberId(), 16));
        boolean voterLess = action.type() == ActionType.RemoveOrphan;
        boolean silent = action.type() == ActionType.Defragment && target.fate == Fate.UP;
        long left = voterLess ? voters - 1 : voters;
        assertThat(up - (silent ? 1 : 0))
            .as("seed %d: %s in %s", seed, action, List.of(fates))
            .isGreaterThanOrEqualTo(left / 2 + 1);
        if (voterLess || action.type() == ActionType.EvictLearner) {
          boolean onNode = target.hasOtherNode || (target.hasNode && !cluster.external);
          assertThat(List.of(target.runs(), onNode, !cluster.metrics))
              .as("seed %d: runs, has a Node, peers unknown; %s", seed, action)
              .containsOnly(false);
        }
      }
    }
  }
}
