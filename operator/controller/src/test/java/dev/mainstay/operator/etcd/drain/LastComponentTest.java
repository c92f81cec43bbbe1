package dev.mainstay.operator.etcd.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.status.ComponentSamples;
import dev.mainstay.operator.status.ControlPlaneComponent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Drains while scheduler or controller manager works only on cp-3. */
class LastComponentTest {
  private final DrainedCluster cluster = DrainedCluster.of(3);

  @ParameterizedTest
  @EnumSource
  void lastNodeIsNotSafeAndItsDrainWaits(ControlPlaneComponent component) {
    cluster.prober.components = ComponentSamples.of(component, "DOWN DOWN UP");

    assertThat(cluster.pass(2).prober.status().disruption().nodes())
        .containsExactly("cp-1", "cp-2");
    assertThat(cluster.drain("cp-3").pass(60).state())
        .isEqualTo("free; []; [cp-3 ComponentNotRedundant]");
    assertThat(cluster.status().message())
        .contains("no node would be left to run " + component.text() + ".");
  }

  @Test
  void brokenNodeIsDrainedMeanwhile() {
    schedulers("DOWN DOWN UP").drain("cp-3").pass(10);

    assertThat(cluster.drain("cp-2").pass(10).drained).containsExactly("cp-2");
  }

  @Test
  void lastNodeIsHeldAlsoIfItsMemberIsOut() {
    schedulers("DOWN DOWN UP").member("cp-3", Fate.DOWN).pass(60);

    assertThat(cluster.drain("cp-3").pass(10).drained).isEmpty();
  }

  @Test
  void drainEndsWhenARepairHasLasted() {
    schedulers("DOWN DOWN UP").drain("cp-3").pass(10);

    assertThat(schedulers("UP DOWN UP").pass(20).state()).isEqualTo("free; []; [cp-3 Settling]");
    assertThat(cluster.pass(20).drained).containsExactly("cp-3");
  }

  @Test
  void releasedNodeThatBecomesTheLastGivesAWarning() {
    cluster.drain("cp-3").pass(10);

    assertThat(schedulers("DOWN DOWN UP").pass(6).status().reason()).isEqualTo("NoLongerSafe");
  }

  private DrainedCluster schedulers(String states) {
    cluster.prober.components = ComponentSamples.schedulers(states);
    return cluster;
  }
}
