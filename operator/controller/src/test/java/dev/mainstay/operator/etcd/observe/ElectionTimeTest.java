package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.Layout;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hold time fits the election timeout of the distribution. */
class ElectionTimeTest {
  private final SimulatedEtcd etcd = SimulatedEtcd.of(Fate.UP, Fate.UP, Fate.UP);

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # layout, external, election timeout in the spec, interval, hold
          KUBEADM,  false,    0,                            2,        10
          K3S,      false,    0,                            2,        25
          RKE2,     false,    0,                            2,        25
          OTHER,    false,    0,                            2,        25
          K3S,      false,    0,                            15,       32
          K3S,      true,     0,                            2,        10
          OTHER,    true,     5,                            2,        25
          OTHER,    false,    1,                            2,        10
          """)
  void holdCoversElectionAndInterval(
      Layout layout, boolean external, int election, int interval, int hold) {
    // When
    Rules rules = rules(layout, external, election, interval);

    // Then
    assertThat(rules.hold()).hasSeconds(hold);
  }

  @Test
  void splitVoteOfK3sIsNoLostQuorum() {
    // Given
    Rules rules = rules(Layout.K3S, false, 0, 2);
    etcd.rounds(3, rules);

    // When: the leader dies, and two elections take up to 10 s each
    etcd.set(0, Fate.DOWN).set(1, Fate.ISOLATED).set(2, Fate.ISOLATED);
    TopologyView view = etcd.rounds(10, rules);

    // Then
    assertThat(view.state()).isEqualTo(State.Healthy);
    assertThat(etcd.rounds(5, rules).state()).isEqualTo(State.QuorumLost);
  }

  @Test
  void lostMemberOfK3sShowsAfterTwoRounds() {
    // Given
    Rules rules = rules(Layout.K3S, false, 0, 2);
    etcd.rounds(3, rules);

    // When
    etcd.set(2, Fate.DOWN);
    TopologyView view = etcd.rounds(2, rules);

    // Then
    assertThat(view.faultToleranceNow()).hasValue(0);
    assertThat(etcd.finding(2).answered()).isFalse();
  }

  private static Rules rules(Layout layout, boolean external, int election, int interval) {
    List<URI> endpoints = external ? List.of(URI.create("https://192.0.2.1:2379")) : List.of();
    return EtcdSamples.targets(List.of(), List.of(), true, endpoints, Layout.OTHER, election, false)
        .seenWith(true, layout)
        .rules(ProbeTimes.every(Duration.ofSeconds(interval)).hold());
  }
}
