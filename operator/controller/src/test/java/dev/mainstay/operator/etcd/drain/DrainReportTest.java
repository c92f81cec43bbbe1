package dev.mainstay.operator.etcd.drain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What an administrator is told while drains go on. */
class DrainReportTest {
  private final DrainedCluster cluster = DrainedCluster.of(3).drain("cp-2").pass(10);

  @Test
  void releasedNodeIsCalledUnsafeWhileAnotherIsLetThrough() {
    cluster.drain("cp-3").pass(4).deleteGuard("cp-3").pass(20);

    assertThat(cluster.status().reason()).isEqualTo("NoLongerSafe");
    assertThat(cluster.status().message())
        .contains("cp-2 is drained, but taking it down is no longer safe");
    assertThat(cluster.events).filteredOn(e -> e.startsWith("Warning NoLongerSafe")).hasSize(1);
    assertThat(cluster.uncordon("cp-3").pass(10).status().reason()).isEqualTo("NodeReleased");
  }

  @Test
  void releasedNodeIsCalledUnsafeWhenAnotherDies() {
    cluster.switchOff("cp-3").pass(20);

    assertThat(cluster.status().reason()).isEqualTo("NoLongerSafe");
    assertThat(cluster.status().message()).endsWith("Repair these members first: cp-3.");
  }

  @Test
  void ordinaryRebootGivesNoWarning() {
    cluster.switchOff("cp-2").pass(40).boot("cp-2").pass(10).uncordon("cp-2").pass(40);

    assertThat(cluster.status().reason()).isEqualTo("Guarded");
    assertThat(cluster.events).noneMatch(event -> event.startsWith("Warning"));
  }

  @Test
  void drainsThatOnlyWaitForTheirTurnGetNoAdviceToUncordon() {
    cluster.drain("cp-1", "cp-3").pass(4).uncordon("cp-2").pass(20);

    var disruption = cluster.prober.status(cluster.topology().getStatus()).disruption();

    assertThat(disruption.reason()).isEqualTo("NodeCordoned");
    assertThat(disruption.message())
        .contains("when its drain has completed")
        .doesNotContain("Uncordon");
    assertThat(cluster.status().message()).contains("the whole cluster must have been healthy");
  }
}
