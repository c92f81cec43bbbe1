package dev.mainstay.operator.etcd.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** In no order of faults does a removal hit a living member, lack consent, or cost tolerance. */
class RandomRepairsTest {
  private static final int ROUNDS_A_MINUTE = 60 / SimulatedRounds.STEP_SECONDS;

  @Test
  void onlyDeadMembersWithADeletedNodeAreRemoved() {
    assertThat(IntStream.rangeClosed(1, 50).map(seed -> new Run(seed).removals()).sum())
        .isGreaterThan(10);
  }

  private static final class Run {
    private final int seed;
    private final SplittableRandom random;
    private final RepairedCluster cluster;
    private final Map<Integer, Integer> lastRan = new HashMap<>();
    private final Set<Integer> deleted = new HashSet<>();

    Run(int seed) {
      this.seed = seed;
      random = new SplittableRandom(seed);
      cluster = new RepairedCluster(random.nextInt(2, 7)).seconds(30);
      cluster.etcd.peersStayActive = random.nextBoolean();
    }

    int removals() {
      for (int round = 0; round < 60; round++) {
        fault(random.nextInt(cluster.etcd.parts.size()) + 1);
        List<Integer> running =
            members().filter(i -> cluster.etcd.part(i).fate == Fate.UP).toList();
        for (int member : running) {
          lastRan.put(member, round);
        }
        if (!running.isEmpty() && !running.contains(cluster.etcd.leader)) {
          cluster.elect(running.getFirst());
        }
        check(round, running.size());
      }
      return cluster.etcd.parts.size() - (int) members().count();
    }

    private void check(int round, int running) {
      String where = "seed %d, round %d".formatted(seed, round);
      List<Integer> before = members().toList();
      cluster.calls.clear();
      cluster.seconds(SimulatedRounds.STEP_SECONDS);
      assertThat(cluster.calls).as(where).hasSizeLessThanOrEqualTo(cluster.paused ? 0 : 1);
      assertThat(Collections.frequency(cluster.results(), Result.Running)).as(where).isLessThan(2);
      for (int member : before) {
        if (cluster.calls.contains("remove " + member)) {
          assertThat(round - lastRan.getOrDefault(member, -1))
              .as(where)
              .isGreaterThanOrEqualTo(ROUNDS_A_MINUTE);
          assertThat(deleted).as(where).contains(member);
          assertThat(running).as(where).isGreaterThan(before.size() / 2);
        }
      }
    }

    private Stream<Integer> members() {
      return IntStream.rangeClosed(1, cluster.etcd.parts.size())
          .filter(i -> !cluster.etcd.part(i).removed)
          .boxed();
    }

    private void fault(int i) {
      SimulatedRounds.Part part = cluster.etcd.part(i);
      switch (random.nextInt(14)) {
        case 0 -> part.fate = Fate.DOWN;
        case 1 -> part.fate = part.removed ? Fate.DOWN : Fate.UP;
        case 2, 3 -> {
          cluster.deleteNode(i);
          deleted.add(i);
        }
        case 4 -> {
          if (!part.hasNode) {
            cluster.registerNode(i);
          }
        }
        case 5 -> part.hidden = random.nextBoolean() ? Failure.TIMEOUT : null;
        case 6 -> cluster.etcd.cordoned.add("cp-" + i);
        case 7 -> cluster.paused = seldom();
        case 8 -> cluster.callsWork = !seldom();
        case 9 -> cluster.etcd.metrics = !seldom();
        case 10 -> cluster.nodesReadable = !seldom();
        case 11 -> cluster.newLeader(true);
        case 12 -> cluster.etcd.restarted();
        default -> cluster.etcd.cordoned.clear();
      }
    }

    private boolean seldom() {
      return random.nextInt(4) == 0;
    }
  }
}
