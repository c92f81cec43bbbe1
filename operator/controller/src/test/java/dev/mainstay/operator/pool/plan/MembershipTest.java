package dev.mainstay.operator.pool.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.PoolSurroundings;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.testing.Seeded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes join, leave and die, and each gets the stored configuration at a time of its own. */
class MembershipTest {
  private static final String SELECTED = "nodeSelector: {matchLabels: {lb: 'yes'}}, ";
  private static final String LAN = SELECTED + "addresses: [192.0.2.200-192.0.2.202]";
  private static final int NODES = 5;

  private final SimulatedPools sim = new SimulatedPools().pool("lan", LAN);
  private final PoolSurroundings around = sim.around;

  /** The configuration of the pool {@code lan} after each round. */
  private final List<PoolConfig> stored = new ArrayList<>();

  /** By node, the index of the one that it runs. */
  private final Map<String, Integer> running = new TreeMap<>();

  @Seeded(value = 15, from = 0)
  void speakersAlwaysKnowEachOtherAndThePoolConverges(int seed) {
    // Given
    var random = new Random(seed);
    sim.pool("dmz", "addresses: [192.0.2.210-192.0.2.211]");
    around.running =
        (pool, node) ->
            pool.name().equals("lan")
                ? Optional.ofNullable(running.get(node)).map(stored::get)
                : pool.config();

    // When
    for (int step = 0; step < 100; step++) {
      disturb(random);
      round(() -> random.nextInt(3) == 0 ? stored.size() : random.nextInt(3));

      // Then
      assertSpeakersKnowEachOther();
      assertThat(routerIds()).doesNotHaveDuplicates().noneMatch(around.routerIds::contains);
    }
    assertConvergesOnceAllNodesAnswer();
  }

  @Test
  void nodeJoinsAsPeerAndSpeaksWhenAllKnowIt() {
    // Given
    sim.settle();
    around.node(4, true, true);
    around.silent.add("n2");
    Pool waiting = sim.settle().pools.get("lan");

    // When
    around.silent.clear();

    // Then
    assertThat(waiting.members()).containsExactly("n1", "n2", "n3", "n4");
    assertThat(waiting.speakers()).containsExactly("n1", "n2", "n3");
    assertThat(sim.settle().config("lan").speakers()).contains("n4");
  }

  @Test
  void nodesLeaveOnlyWhenAnotherCanTakeOver() {
    // Given
    sim.settle();

    // When
    IntStream.rangeClosed(1, 3).forEach(number -> around.node(number, false, true));

    // Then
    assertThat(sim.settle().config("lan").speakers()).containsExactly("n1", "n2", "n3");
  }

  @Test
  void deadNodeChangesNoConfiguration() {
    // Given
    PoolConfig before = sim.settle().config("lan");

    // When
    around.kill(1);

    // Then
    assertThat(sim.settle().config("lan")).isEqualTo(before);
  }

  @Test
  void nodesGoOnSpeakingWhenTheConfigMapIsLost() {
    // Given
    PoolConfig before = sim.service("web", "").settle().config("lan");
    around.running = (_, _) -> Optional.of(before);

    // When
    sim.loseConfigMap("lan");
    sim.round();

    // Then
    assertThat(sim.config("lan")).isEqualTo(before);
  }

  @Test
  void intervalIsAtMostHalvedInOneStep() {
    // Given
    sim.pool("lan", LAN + ", failover: {profile: Relaxed}").settle();
    List<Integer> intervals = new ArrayList<>();

    // When
    sim.pool("lan", LAN);
    for (int i = 0; i < 5; i++) {
      sim.round();
      intervals.add(sim.config("lan").intervalMillis());
    }

    // Then
    assertThat(intervals).containsExactly(500, 250, 130, 100, 100);
  }

  private void disturb(Random random) {
    int number = 1 + random.nextInt(NODES);
    String name = "n" + number;
    switch (random.nextInt(20)) {
      case 0, 1, 2, 3, 4 -> {
        around.node(number, random.nextInt(3) > 0, true);
        around.silent.remove(name);
      }
      case 5 -> around.silent.add(name); // it runs on, but its agent does not answer
      case 6 -> {
        if (around.nodes.containsKey(name)) {
          around.kill(number);
          running.remove(name);
        }
      }
      case 7 -> {
        around.nodes.remove(name);
        running.remove(name);
      }
      case 8 -> around.routerIds.add(245 + random.nextInt(11));
      case 9 -> sim.service("s" + number, "pool=lan");
      case 10 -> sim.services.remove("s" + number);
      default -> {}
    }
  }

  /** {@code lag}: how many rounds old the configuration is that a node gets. None goes back. */
  private void round(IntSupplier lag) {
    sim.round();
    stored.add(sim.config("lan"));
    for (Node node : around.nodes.values()) {
      int index = stored.size() - 1 - lag.getAsInt();
      // A pod that starts reads the newest one.
      if (node.ready() && (running.containsKey(node.name()) || index == stored.size() - 1)) {
        running.merge(node.name(), index, Math::max);
      }
    }
  }

  private void assertSpeakersKnowEachOther() {
    List<String> speakers =
        running.keySet().stream()
            .filter(n -> stored.get(running.get(n)).speakers().contains(n))
            .toList();
    for (String speaker : speakers) {
      for (Instance instance : stored.get(running.get(speaker)).instances()) {
        assertThat(instance.seats().stream().map(PoolConfig.PoolMember::node))
            .as("peers of %s", speaker)
            .containsAll(speakers);
      }
    }
  }

  private void assertConvergesOnceAllNodesAnswer() {
    around.silent.clear();
    IntStream.rangeClosed(1, NODES).forEach(number -> around.node(number, number > 2, true));
    for (int i = 0; i < 8; i++) {
      round(() -> 0);
      assertSpeakersKnowEachOther();
    }
    assertThat(sim.pools.get("lan").members()).containsExactly("n3", "n4", "n5");
    assertThat(sim.config("lan").speakers()).containsExactly("n3", "n4", "n5");
    assertThat(sim.round()).as("another round writes").isFalse();
  }

  private List<Integer> routerIds() {
    return sim.pools.values().stream()
        .flatMap(pool -> pool.instances().stream())
        .map(Instance::routerId)
        .toList();
  }
}
