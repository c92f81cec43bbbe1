package dev.mainstay.operator.endpoint.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.rollout.Removal.Action.DeleteConfigMaps;
import dev.mainstay.operator.endpoint.rollout.Removal.Action.DeleteDaemonSets;
import dev.mainstay.operator.endpoint.rollout.Removal.Action.Release;
import dev.mainstay.operator.endpoint.rollout.Removal.Action.RemoveConfigs;
import dev.mainstay.operator.endpoint.rollout.Removal.Action.Wait;
import dev.mainstay.operator.vrrp.plan.Component;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class RemovalTest {
  @Test
  void backupsStopFirstThenHolderThenPods() {
    // Given
    var simulation = new RemovalSimulation(0, 3);

    // When
    simulation.run();

    // Then
    assertThat(simulation.told)
        .containsSubsequence(
            "stop [cp-2, cp-3]",
            "stop [cp-1]",
            "delete [vip]",
            "delete [lb-a, lb-b]",
            "configmaps",
            "release []");
    assertThat(simulation.addressesAtVipDeletion).isEmpty();
  }

  @Test
  void removalEndsAndNamesNodeThatNeverStops() {
    // Given
    var simulation = new RemovalSimulation(0, 3);
    simulation.stuck.add("cp-2");

    // When
    simulation.run();

    // Then
    assertThat(simulation.told.getLast()).isEqualTo("release [cp-2]");
    assertThat(simulation.age).isLessThan(Duration.ofMinutes(5));
  }

  /** Otherwise the address would move from one stopping node to the next, and stay on several. */
  @Test
  void operatorThatHasJustStartedFindsTheHolderFirst() {
    assertThat(Removal.next(unheard(Duration.ZERO)))
        .isInstanceOfSatisfying(Wait.class, w -> assertThat(w.message()).contains("cp-1, cp-2"));
    assertThat(Removal.next(unheard(Duration.ofSeconds(10))))
        .isEqualTo(new RemoveConfigs(Set.of("cp-1", "cp-2"), true));
  }

  /**
   * A holder that stops gives its addresses to the other one. If both could keep what they have,
   * they would have the same address for good.
   */
  @Test
  void ofSeveralHoldersOnlyTheLastOneMayKeepAnAddress() {
    Set<String> both = Set.of("cp-1", "cp-2");
    assertThat(Removal.next(holding(both, both)))
        .isEqualTo(new RemoveConfigs(Set.of("cp-1"), false));
    assertThat(Removal.next(holding(Set.of("cp-2"), both))).isInstanceOf(Wait.class);
    assertThat(Removal.next(holding(Set.of("cp-2"), Set.of("cp-2"))))
        .isEqualTo(new RemoveConfigs(Set.of("cp-2"), true));
  }

  private static Removal.State holding(Set<String> written, Set<String> holders) {
    return state(written, holders, holders, Duration.ofSeconds(20), Component.VIP);
  }

  private static Removal.State unheard(Duration age) {
    return state(Set.of("cp-1", "cp-2"), Set.of(), Set.of(), age, Component.VIP);
  }

  private static Removal.State state(
      Set<String> written,
      Set<String> holders,
      Set<String> running,
      Duration age,
      Component... daemonSets) {
    return new Removal.State(
        written, holders, running, Set.of(daemonSets), Map.of(), Set.of(), Set.of(), age);
  }

  /** Its agent may have to keep the address, and a pod that is deleted first just drops it. */
  @Test
  void holderHasTimeOfItsOwnAfterBackupThatNeverStopped() {
    // Given: the holder was told a moment ago
    Duration age = Removal.VRRP_LIMIT.plusSeconds(1);
    var told = state(Set.of(), Set.of("cp-1"), Set.of("cp-1", "cp-2"), age, Component.VIP);

    // Then
    assertThat(Removal.next(told))
        .isInstanceOfSatisfying(Wait.class, w -> assertThat(w.message()).contains("cp-1"));
  }

  @Test
  void endpointWithoutDataPlaneIsReleasedAtOnce() {
    var nothing = state(Set.of(), Set.of(), Set.of(), Duration.ZERO);

    assertThat(Removal.next(nothing)).isEqualTo(new Release(Set.of()));
  }

  /**
   * Some steps are lost, as after a crash. The removal must continue from the observed state alone.
   */
  @RepeatedTest(200)
  void removalCompletesInSafeOrderDespiteLostSteps(RepetitionInfo info) {
    // Given
    var random = new Random(info.getCurrentRepetition());
    var simulation = new RemovalSimulation(info.getCurrentRepetition(), 1 + random.nextInt(5));
    simulation.loseSteps = random.nextInt(60);
    for (String node : simulation.nodes) {
      if (random.nextInt(6) == 0) {
        simulation.stuck.add(node);
      }
    }

    // When
    simulation.run();

    // Then
    String seed = "seed " + info.getCurrentRepetition() + " " + simulation.told;
    assertThat(simulation.told.getLast()).as(seed).startsWith("release");
    assertThat(simulation.daemonSets).as(seed).isEmpty();
    assertThat(simulation.configMaps).as(seed).isEmpty();
    assertThat(simulation.holderStoppedEarly).as(seed).isFalse();
    if (simulation.stuck.isEmpty()) {
      assertThat(simulation.addressesAtVipDeletion).as(seed).isEmpty();
    }
  }

  /**
   * Simulates the nodes cp-1 (the holder) to cp-n while their endpoint is removed. One round is a
   * second.
   */
  private static final class RemovalSimulation {
    final java.util.List<String> told = new java.util.ArrayList<>();
    final Set<String> nodes = new TreeSet<>();
    final Set<String> written = new TreeSet<>();
    final Set<String> running = new TreeSet<>();
    final Set<String> stuck = new TreeSet<>();
    final Set<Component> daemonSets = new TreeSet<>(Component.COMMON);
    final Map<Component, Set<String>> pods = new TreeMap<>();
    final Set<String> configMaps = new TreeSet<>(Set.of("vip", "lb", "status"));
    Set<String> addressesAtVipDeletion = Set.of();
    boolean holderStoppedEarly;
    int loseSteps;
    Duration age = Duration.ZERO;
    private final Random random;

    RemovalSimulation(int seed, int count) {
      random = new Random(seed);
      for (int i = 1; i <= count; i++) {
        nodes.add("cp-" + i);
      }
      written.addAll(nodes);
      running.addAll(nodes);
      for (Component c : Component.COMMON) {
        pods.put(c, new TreeSet<>(nodes));
      }
    }

    void run() {
      for (int round = 0; round < 2000; round++) {
        age = age.plusSeconds(1);
        for (String node : nodes) {
          if (!written.contains(node) && !stuck.contains(node) && random.nextInt(4) == 0) {
            running.remove(node);
          }
          for (Component c : Component.COMMON) {
            if (!daemonSets.contains(c) && !stuck.contains(node) && random.nextInt(8) == 0) {
              pods.get(c).remove(node);
            }
          }
        }
        Removal.Action step = Removal.next(state());
        if (random.nextInt(100) < loseSteps) {
          continue;
        }
        if (step instanceof Release r) {
          told.add("release " + r.unconfirmed());
          return;
        }
        carryOut(step);
      }
    }

    private void carryOut(Removal.Action step) {
      switch (step) {
        case RemoveConfigs s -> {
          told.add("stop " + new TreeSet<>(s.nodes()));
          boolean othersRun =
              running.stream().anyMatch(n -> !n.equals("cp-1") && !stuck.contains(n));
          holderStoppedEarly |=
              s.nodes().contains("cp-1")
                  && othersRun
                  && age.compareTo(Removal.VRRP_LIMIT) < 0
                  && running.contains("cp-1");
          written.removeAll(s.nodes());
        }
        case DeleteDaemonSets d -> {
          told.add("delete " + d.components().stream().map(Component::text).sorted().toList());
          if (d.components().contains(Component.VIP)) {
            addressesAtVipDeletion = Set.copyOf(running);
          }
          daemonSets.removeAll(d.components());
        }
        case DeleteConfigMaps d -> {
          told.add("configmaps");
          configMaps.removeAll(d.names());
        }
        case Wait w -> {}
        case Release r -> throw new IllegalStateException();
      }
    }

    private Removal.State state() {
      Set<String> holders = running.contains("cp-1") ? Set.of("cp-1") : Set.of();
      Map<Component, Set<String>> copy = new TreeMap<>();
      pods.forEach((c, n) -> copy.put(c, Set.copyOf(n)));
      return new Removal.State(
          written, holders, running, daemonSets, copy, Set.of(), configMaps, age);
    }
  }
}
