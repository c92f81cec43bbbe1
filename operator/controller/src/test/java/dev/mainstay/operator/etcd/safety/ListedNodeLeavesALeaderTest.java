package dev.mainstay.operator.etcd.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.MemberStatus;
import dev.mainstay.operator.etcd.SimulatedProber;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.testing.Seeded;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes each listed node out of a random cluster, and holds an election by raft's rule: a voter
 * votes for a candidate that it can reach, unless its own log is longer.
 */
class ListedNodeLeavesALeaderTest {
  private static final int CLUSTERS = 25;
  private static final int ELECTIONS = 30;

  @Seeded(12)
  void leaderCanBeElectedWithoutAnyListedNode(int run) {
    int listed = 0;
    for (int i = 0; i < CLUSTERS; i++) {
      // Given
      long seed = (long) run * CLUSTERS + i;
      var cluster = new Cluster(seed);

      // When
      EtcdTopologyStatus status = new SimulatedProber(cluster.sim).rounds(20).status();

      // Then
      for (int gone : listed(status)) {
        listed++;
        assertThat(IntStream.range(0, ELECTIONS).allMatch(_ -> cluster.electsWithout(gone)))
            .as("seed %d, without machine %d: %s", seed, gone + 1, status.disruption())
            .isTrue();
      }
    }
    assertThat(listed).as("a rule that lists nothing would pass").isGreaterThan(CLUSTERS / 2);
  }

  /** Indexes of the machines. The names of nodes and the ids of members end with their number. */
  private static List<Integer> listed(EtcdTopologyStatus status) {
    return Stream.concat(
            status.disruption().nodes().stream(),
            status.members().stream().filter(MemberStatus::safeToDisrupt).map(MemberStatus::id))
        .map(name -> name.charAt(name.length() - 1) - '1')
        .distinct()
        .toList();
  }

  /** The first member leads, so it runs, and reaches every member that is not isolated. */
  private static final class Cluster {
    final Random random;
    final List<Fate> fates;
    final SimulatedEtcd sim;

    Cluster(long seed) {
      random = new Random(seed * 0x9E3779B97F4A7C15L);
      fates =
          IntStream.range(0, 1 + random.nextInt(7))
              .mapToObj(i -> i == 0 || random.nextInt(5) > 0 ? Fate.UP : anyFate())
              .toList();
      sim = SimulatedEtcd.of(fates);
      sim.links.seed = seed;
      int faults = 2 + random.nextInt(12);
      for (int a = 0; a < fates.size(); a++) {
        sometimes(4, a, sim.unmatched);
        sometimes(10, a, sim.cordoned);
        sometimes(20, a, sim.links.unreadable);
        for (int b = 1; b < a; b++) {
          switch (random.nextInt(3 * faults)) {
            case 0, 1, 2 -> sim.links.refuse(a, b);
            case 3 -> sim.links.drop(a, b);
            case 4 -> sim.links.dropFrom(a, b);
            default -> {}
          }
        }
      }
    }

    private Fate anyFate() {
      return List.of(Fate.values()).get(random.nextInt(Fate.values().length));
    }

    private void sometimes(int oneIn, int member, Set<Integer> set) {
      if (random.nextInt(oneIn) == 0) {
        set.add(member);
      }
    }

    /** The cordoned nodes go down too, unless all are cordoned. */
    boolean electsWithout(int gone) {
      boolean drained = sim.cordoned.size() < fates.size();
      List<Integer> alive =
          IntStream.range(0, fates.size())
              .filter(i -> i != gone && !(drained && sim.cordoned.contains(i)))
              .filter(i -> List.of(Fate.UP, Fate.HIDDEN, Fate.REJECTING).contains(fates.get(i)))
              .boxed()
              .toList();
      int[] log = random.ints(fates.size(), 0, 4).toArray();
      long voters = fates.stream().filter(fate -> fate != Fate.LEARNER).count();
      for (int candidate : alive) {
        long votes =
            alive.stream()
                .filter(voter -> voter == candidate || sim.links.works(voter, candidate))
                .filter(voter -> log[voter] <= log[candidate])
                .count();
        if (2 * votes > voters) {
          return true;
        }
      }
      return false;
    }
  }
}
