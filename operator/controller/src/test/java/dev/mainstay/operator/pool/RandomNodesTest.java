package dev.mainstay.operator.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.plan.ServicePods;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.testing.Seeded;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** In a cluster of 16, nodes die and return, pods move, leaders change, and agents lag. */
class RandomNodesTest {
  private static final int NODES = 16;
  private static final List<String> SERVICES = List.of("a", "b", "c");

  private final SimulatedPools sim =
      new SimulatedPools().pool("lan", "addresses: [192.0.2.200-192.0.2.202]");
  private final PoolSurroundings around = sim.around;
  private final Map<String, Instant> deadSince = new HashMap<>();
  private final Map<String, PoolConfig> running = new HashMap<>();

  @Seeded(value = 5, from = 0)
  void nodesLeaveSinglyAndForACauseAndThePoolConverges(int seed) {
    // Given
    var random = new Random(seed);
    IntStream.rangeClosed(1, NODES).forEach(this::revive);
    SERVICES.forEach(name -> sim.service(name, "local=" + name));
    sim.settle().config("lan").speakers().forEach(node -> running.put(node, sim.config("lan")));
    around.running = (_, node) -> Optional.ofNullable(running.get(node));

    for (int step = 0; step < 100; step++) {
      // When
      disturb(random);
      List<String> before = sim.config("lan").speakers();
      boolean unserved = hasUnservedService(before);
      sim.round();
      deliver(random);

      // Then
      List<String> after = sim.config("lan").speakers();
      assertThat(after).hasSizeLessThanOrEqualTo(8);
      assertThat(before)
          .filteredOn(node -> !after.contains(node))
          .hasSizeLessThanOrEqualTo(1)
          .allMatch(node -> unserved || isLongDead(node));
      assertSpeakersKnowEachOther();
    }
    IntStream.rangeClosed(1, NODES).forEach(this::revive);
    around.running = (pool, _) -> pool.config();
    assertThat(sim.settle().config("lan").speakers()).hasSize(8);
    assertThat(hasUnservedService(sim.config("lan").speakers())).isFalse();
    assertThat(sim.replacements).isNotEmpty();
  }

  private void disturb(Random random) {
    int number = 1 + random.nextInt(NODES);
    String name = "n" + number;
    switch (random.nextInt(14)) {
      case 0 -> {
        around.kill(number);
        running.remove(name);
        deadSince.putIfAbsent(name, sim.time.instant());
      }
      case 1, 2 -> revive(number);
      case 3 ->
          around.pods.put(
              "shop/" + SERVICES.get(random.nextInt(SERVICES.size())),
              new ServicePods(Set.of(name), Set.of(name)));
      case 4 -> sim.changeLeader();
      default -> sim.time.pass(Duration.ofSeconds(random.nextInt(120)));
    }
  }

  private void revive(int number) {
    around.node(number, true, true);
    around.silent.remove("n" + number);
    deadSince.remove("n" + number);
  }

  /** A node that has left keeps its last configuration, as if its pod were slow to stop. */
  private void deliver(Random random) {
    for (Node node : sim.states.get("lan").capacity().nodes().all()) {
      if (node.ready() && random.nextInt(4) > 0) {
        running.put(node.name(), sim.config("lan"));
      }
    }
  }

  private boolean isLongDead(String node) {
    Instant now = sim.time.instant();
    return Duration.between(deadSince.getOrDefault(node, now), now).toMinutes() >= 5;
  }

  private boolean hasUnservedService(List<String> speakers) {
    return around.pods.values().stream()
        .anyMatch(pods -> Collections.disjoint(pods.ready(), speakers));
  }

  private void assertSpeakersKnowEachOther() {
    List<String> speakers =
        running.keySet().stream().filter(n -> running.get(n).speakers().contains(n)).toList();
    for (String speaker : speakers) {
      assertThat(running.get(speaker).instances())
          .allMatch(instance -> speakers.stream().allMatch(n -> instance.seat(n).isPresent()));
    }
  }
}
