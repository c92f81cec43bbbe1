package dev.mainstay.operator.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.pool.Hearing.Evidence;
import dev.mainstay.operator.agent.pool.Hearing.Phase;
import dev.mainstay.operator.agent.pool.Hearing.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HearingTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "own firewall, DROPPED_ANSWER DROPPED_ANSWER, 0, DEAF",
    "all drop each other, ANSWER DROPPED_LINK_LOCAL DROPPED_LINK_LOCAL, 0, WELL",
    "short loss, DROPPED_ANSWER ANSWER DROPPED_ANSWER, 2, WELL",
    "loss in the switch, ANSWER NONE NONE, 2, DEAF",
    "healthy one of two, ANSWER NONE NONE NONE, 1, WELL",
    "last survivor, ANSWER NONE NONE NONE, 0, WELL",
    "port was never open, NONE NONE NONE, 2, WELL",
    "only VRRP passes, ANSWER FROM_PEER NONE NONE, 2, WELL",
    "same firewall everywhere, ANSWER OTHER OTHER OTHER, 2, WELL",
    "repair, ANSWER NONE NONE FROM_PEER, 2, RECOVERING",
    "peers die later, DROPPED_ANSWER DROPPED_ANSWER NONE NONE NONE, 0, WELL"
  })
  void phaseFollowsTheEvidence(String situation, String traffic, int neighbours, Phase expected) {
    Hearing hearing = Hearing.START;

    for (String one : traffic.split(" ", -1)) {
      hearing = hearing.after(new Evidence(Traffic.valueOf(one), neighbours, false), 3, 0);
    }

    assertThat(hearing.phase()).as(situation).isEqualTo(expected);
  }

  @Test
  void randomLossesWithdrawOnlyDeafNodesAndLeaveAHolder() {
    for (int seed = 0; seed < 500; seed++) {
      var network = new Losses(new Random(seed), 1 + seed % 5);
      int vacant = 0;
      for (int second = 1; second < 25; second++) {
        network.step(second * 1000L);
        vacant = network.any(i -> !network.withdrawn(i)) ? 0 : vacant + 1;

        // Only nodes that receive nothing at all, not even from clients, can all withdraw.
        assertThat(vacant)
            .as("seed %d", seed)
            .isLessThanOrEqualTo(network.any(i -> network.traffic(i) != Traffic.NONE) ? 0 : 3);
        assertThat(
                network.any(i -> network.withdrawn(i) && (network.size == 1 || network.hears(i))))
            .as("seed %d", seed)
            .isFalse();
      }
      assertThat(network.any(i -> network.isOnlyDeafOne(i) && !network.withdrawn(i)))
          .as("seed %d", seed)
          .isFalse();
    }
  }

  /** Nodes whose packets are lost in some directions, in the receiver's firewall or before it. */
  private static final class Losses {
    final int size;
    private final boolean[][] lost;
    private final boolean[] inFirewall;
    private List<Hearing> nodes = new ArrayList<>();

    Losses(Random random, int size) {
      this.size = size;
      lost = new boolean[size][size];
      inFirewall = new boolean[size];
      for (int to = 0; to < size; to++) {
        nodes.add(Hearing.START.after(new Evidence(Traffic.ANSWER, 0, false), 3, 0));
        inFirewall[to] = random.nextBoolean();
        int halves = random.nextInt(3);
        for (int from = 0; from < size; from++) {
          lost[from][to] = from == to || random.nextInt(2) < halves;
        }
      }
    }

    boolean any(IntPredicate test) {
      return IntStream.range(0, size).anyMatch(test);
    }

    boolean withdrawn(int node) {
      return nodes.get(node).phase() == Phase.DEAF;
    }

    boolean hears(int node) {
      return any(peer -> !lost[peer][node]);
    }

    boolean isOnlyDeafOne(int node) {
      return size > (inFirewall[node] ? 1 : 2)
          && !hears(node)
          && !any(peer -> peer != node && lost[node][peer]);
    }

    Traffic traffic(int node) {
      if (hears(node)) {
        return any(peer -> !lost[peer][node] && !lost[node][peer])
            ? Traffic.ANSWER
            : Traffic.FROM_PEER;
      }
      if (!inFirewall[node]) {
        return Traffic.NONE;
      }
      return any(peer -> !lost[node][peer]) ? Traffic.DROPPED_ANSWER : Traffic.OTHER;
    }

    void step(long millis) {
      boolean vacant = !any(i -> !withdrawn(i));
      nodes =
          IntStream.range(0, size)
              .mapToObj(
                  i ->
                      nodes.get(i).after(new Evidence(traffic(i), size - 1, vacant), 3 + i, millis))
              .toList();
    }
  }
}
