package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus.IfLost;
import dev.mainstay.api.v1alpha1.QuorumStatus.Precision;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.testing.Seeded;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tests every cluster of 1 to 7 voters. Each voter is up, hidden from us, rejecting our
 * certificate, down, cut off or unstarted.
 */
class ToleranceNeverTooHighTest {
  private static final List<Fate> FATES =
      List.of(Fate.UP, Fate.HIDDEN, Fate.REJECTING, Fate.DOWN, Fate.ISOLATED, Fate.UNSTARTED);

  /** Has no factor in common with the number of fates, so each slice has all fates everywhere. */
  private static final int SLICES = 25;

  @Seeded(value = SLICES, from = 0)
  void publishedNumbersHoldInEveryCluster(int slice) {
    IntStream.rangeClosed(1, 7).forEach(voters -> everyClusterOf(voters, slice));
  }

  private static void everyClusterOf(int voters, int slice) {
    for (int code = slice; code < Math.pow(FATES.size(), voters); code += SLICES) {
      List<Fate> fates = new ArrayList<>();
      for (int i = 0, rest = code; i < voters; i++, rest /= FATES.size()) {
        fates.add(FATES.get(rest % FATES.size()));
      }
      // With more than four voters, only one order of each combination is tested. The rules do not
      // depend on the order, and this saves minutes.
      if (voters <= 4 || fates.equals(fates.stream().sorted().toList())) {
        check(fates, true);
        check(fates, false);
      }
    }
  }

  private static void check(List<Fate> fates, boolean honestWitness) {
    // Given: the cluster was healthy at first, so the members are known
    SimulatedEtcd sim = SimulatedEtcd.withDown(fates.size(), 0);
    sim.rounds(2);
    for (int i = 0; i < fates.size(); i++) {
      sim.set(i, fates.get(i));
    }
    sim.apiReachable = honestWitness && sim.truth() >= 0;
    sim.nodesTellTheTruth = honestWitness;

    // When
    TopologyView soon = sim.rounds(2);
    TopologyView later = sim.rounds(12);

    // Then
    for (TopologyView view : List.of(soon, later)) {
      numbersHold(sim, view, honestWitness);
    }
    nothingFollowsWithoutCredentials(sim);
  }

  /** This must hold for every state of the nodes, and after every earlier loss. */
  private static void nothingFollowsWithoutCredentials(SimulatedEtcd sim) {
    // Given
    sim.credentialProblem = "file /run/mainstay/etcd/ca.crt does not exist";
    for (int i = 0; i < sim.voters(); i++) {
      sim.notReady.add(i);
    }

    // When
    TopologyView view = sim.rounds(12);

    // Then
    assertThat(view.state()).as("%s", view.latest().findings()).isEqualTo(State.Unknown);
    assertThat(view.faultToleranceNow()).isEmpty();
  }

  private static void numbersHold(SimulatedEtcd sim, TopologyView view, boolean honestWitness) {
    int truth = sim.truth();
    view.faultToleranceNow()
        .ifPresent(
            now -> {
              if (view.state() == State.QuorumLost) {
                assertThat(now).isNegative();
              } else {
                assertThat(now).isBetween(0, truth);
                assertThat(view.faultToleranceUpper().orElseThrow()).isGreaterThanOrEqualTo(truth);
              }
            });
    if (view.state() == State.QuorumLost && truth >= 0) {
      assertThat(honestWitness).as("lost without being lost").isFalse();
      assertThat(view.precision()).isEqualTo(Precision.Inferred);
    }
    for (int i = 0; i < sim.voters(); i++) {
      for (int j = i + 1; j < sim.voters(); j++) {
        boolean kept = view.ifLost(List.of(sim.finding(i), sim.finding(j))) == IfLost.QuorumKept;
        if (kept) {
          assertThat(truth - takesPart(sim, i) - takesPart(sim, j)).isGreaterThanOrEqualTo(0);
        }
      }
      if (view.ifLost(sim.finding(i)) == IfLost.QuorumKept) {
        assertThat(truth - takesPart(sim, i)).isGreaterThanOrEqualTo(0);
      }
    }
  }

  private static int takesPart(SimulatedEtcd sim, int index) {
    return SimulatedEtcd.takesPart(sim.fate(index)) ? 1 : 0;
  }
}
