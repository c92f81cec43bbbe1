package dev.mainstay.operator.etcd.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.ComponentSamples;
import dev.mainstay.operator.status.ComponentState;
import dev.mainstay.operator.status.ControlPlaneComponent;
import dev.mainstay.operator.testing.Seeded;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Random orders of drains, faults and returns, judged by the real state of the simulation. */
class RandomDrainsTest {
  private static final int STEPS = 60;

  @Seeded(24)
  void noDrainCostsTheQuorumOrAComponentAndAllEndOnceTheClusterIsWell(int seed) {
    // Given
    var random = new Random(seed * 0x9E3779B97F4A7C15L);
    var cluster = DrainedCluster.of(List.of(3, 3, 4, 5).get(random.nextInt(4)));
    List<String> names = List.copyOf(cluster.nodes.keySet());
    cluster.onDrained =
        node -> {
          assertSafe(cluster, node);
          assertComponentsStay(cluster, node);
        };

    // When
    for (int i = 0; i < STEPS; i++) {
      if (i % 10 == 0) {
        cluster.prober.components = components(names, random);
      }
      act(cluster, names.get(random.nextInt(names.size())), random);
      cluster.pass(random.nextInt(8) == 0 ? 36 : random.nextInt(5));
    }
    names.forEach(cluster::boot);
    List.copyOf(cluster.drained).forEach(cluster::uncordon);
    cluster.pass(14);
    names.forEach(node -> drainIfGuarded(cluster, node));
    // Now that etcd is well, only the components can hold a drain.
    cluster.prober.components = components(names, random);
    rebootDrainedNodes(cluster, 4 * names.size());
    cluster.prober.components = ComponentSamples.schedulers("UP ".repeat(names.size()).strip());
    rebootDrainedNodes(cluster, 8 * names.size());

    // Then
    assertThat(cluster.draining).as("%s", cluster.status()).isEmpty();
    assertThat(cluster.events)
        .filteredOn(event -> event.contains("NodeReleased"))
        .hasSizeGreaterThan(1);
  }

  private static void rebootDrainedNodes(DrainedCluster cluster, int rounds) {
    for (int i = 0; i < rounds && !cluster.draining.isEmpty(); i++) {
      List.copyOf(cluster.pass(10).drained)
          .forEach(node -> cluster.switchOff(node).pass(4).boot(node).uncordon(node));
    }
  }

  private static void act(DrainedCluster cluster, String node, Random random) {
    switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> drainIfGuarded(cluster, node);
      case 4, 5 -> cluster.uncordon(node);
      case 6 -> cluster.switchOff(node);
      case 7 -> cluster.member(node, random.nextBoolean() ? Fate.HIDDEN : Fate.ISOLATED);
      case 8 -> cluster.drained.forEach(cluster::switchOff);
      case 9 -> cluster.diesAfterWrite = true;
      case 10 -> {
        if (cluster.draining.remove(node)) { // the user takes the escape
          cluster.deleteGuard(node).drained.add(node);
        }
      }
      default -> cluster.boot(node);
    }
  }

  /** Nothing holds back a drain that begins before the pods are there. */
  private static void drainIfGuarded(DrainedCluster cluster, String node) {
    if (hasGuard(cluster, node)) {
      cluster.drain(node);
    }
  }

  private static boolean hasGuard(DrainedCluster cluster, String node) {
    NodeGuard objects = cluster.objects.list().get(node);
    return objects != null && objects.guard() != null;
  }

  /** All drained nodes are switched off together, unless they have their guard again. */
  private static void assertSafe(DrainedCluster cluster, String node) {
    List<String> voting =
        cluster.nodes.keySet().stream()
            .filter(name -> SimulatedEtcd.takesPart(cluster.sim.fate(DrainedCluster.index(name))))
            .toList();
    if (voting.contains(node)) {
      assertThat(voting)
          .filteredOn(
              name ->
                  !name.equals(node)
                      && (!cluster.drained.contains(name) || hasGuard(cluster, name)))
          .as("voters after the drain of %s: %s", node, cluster.events)
          .hasSizeGreaterThan(cluster.nodes.size() / 2);
      assertThat(cluster.sim.leader()).as("leader").isNotEqualTo(DrainedCluster.index(node) + 1);
    }
  }

  private static ComponentHealth components(List<String> names, Random random) {
    List<String> states =
        List.of("UP", "UP", "UP", "DOWN", "DOWN", "DOWN", "NEVER_ANSWERED", "UNKNOWN");
    return ComponentSamples.of(
        random.nextBoolean()
            ? ControlPlaneComponent.SCHEDULER
            : ControlPlaneComponent.CONTROLLER_MANAGER,
        names.stream()
            .map(_ -> states.get(random.nextInt(states.size())))
            .collect(Collectors.joining(" ")));
  }

  private static void assertComponentsStay(DrainedCluster cluster, String node) {
    var states = cluster.prober.components.nodes();
    for (ControlPlaneComponent component : ControlPlaneComponent.values()) {
      if (states.get(node).get(component) == ComponentState.UP) {
        assertThat(states.keySet())
            .filteredOn(
                name ->
                    !name.equals(node)
                        && (!cluster.drained.contains(name) || hasGuard(cluster, name)))
            .map(name -> states.get(name).get(component))
            .as("%s after the drain of %s: %s", component, node, cluster.events)
            .containsAnyOf(ComponentState.UP, ComponentState.UNKNOWN);
      }
    }
  }
}
