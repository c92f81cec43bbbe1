package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A round takes two seconds. */
class DisksTest {
  private final SimulatedEtcd sim = SimulatedEtcd.withDown(3, 0);

  @BeforeEach
  void runWithQuickDisks() {
    sim.disks.take(3, 3, 3);
    sim.rounds(20);
  }

  @ParameterizedTest(name = "{0}, {1} and {2} ms")
  @CsvSource({
    "400, 3, 3, cp-1",
    "3, 200, 20, cp-2",
    "90, 3, 3,",
    "200, 60, 3,",
    "400, 400, 3,",
    "400, 400, 400,",
    "1500, 200, 200,"
  })
  void onlyOneMuchSlowerMemberIsNamed(int first, int second, int third, String named) {
    // When
    sim.disks.take(first, second, third);

    // Then
    assertThat(namedIn(15)).containsExactlyElementsOf(Stream.ofNullable(named).toList());
  }

  @Test
  void disksThatAllBecomeSlowAndQuickAPageApartAccuseNobody() {
    for (int[] step : new int[][] {{400, 3, 2}, {400, 400, 30}, {400, 3, 2}, {3, 3, 30}}) {
      sim.disks.take(step[0], step[1], step[1]);
      assertThat(namedIn(step[2])).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup", "defragmentation", "no metrics", "dead member"})
  void nobodyIsAccusedWithoutAFairComparison(String obstacle) {
    // Given
    switch (obstacle) {
      case "backup" -> sim.backupRuns = true;
      case "defragmentation" -> sim.disks.defragmenting = true;
      case "no metrics" -> sim.links.unreadable.add(2);
      default -> sim.set(2, Fate.DOWN);
    }

    // When
    sim.disks.take(400, 3, 3);

    // Then
    assertThat(namedIn(60)).isEmpty();
  }

  @Test
  void findingOutlastsABackupAndEndsWithItsCause() {
    sim.disks.take(400, 3, 3);
    assertThat(sim.rounds(25).state()).isEqualTo(State.Degraded);

    sim.backupRuns = true;
    assertThat(sim.rounds(60).disks().describe(sim.view().latest()).orElseThrow())
        .startsWith("cp-1: the median WAL fsync takes about 384 ms, and at most 3 ms");
    assertThat(sim.view().disks().confirmed()).isEmpty();

    sim.disks.take(3, 3, 3);
    assertThat(sim.rounds(25).state()).isEqualTo(State.Healthy);
  }

  @Test
  void degradedDoesNotStayBesideAMissingVoter() {
    sim.disks.take(3, 400, 3);
    sim.rounds(15);

    assertThat(sim.set(1, Fate.HIDDEN).rounds(2).state()).isEqualTo(State.AtRisk);
  }

  @Test
  void secondSlowMemberEndsTheFindingAtOnce() {
    sim.disks.take(400, 3, 3);
    assertThat(namedIn(15)).isNotEmpty();

    sim.disks.take(400, 400, 3);

    assertThat(sim.rounds(5).disks().slow()).isNull();
  }

  private Set<String> namedIn(int rounds) {
    Set<String> named = new HashSet<>();
    for (int i = 0; i < rounds; i++) {
      TopologyView view = sim.round(2);
      view.disks().member(view.latest()).map(MemberResult::title).ifPresent(named::add);
      assertThat(view.disks().slow() == null || view.state() != State.Healthy)
          .as("not Healthy beside a slow member")
          .isTrue();
    }
    return named;
  }
}
