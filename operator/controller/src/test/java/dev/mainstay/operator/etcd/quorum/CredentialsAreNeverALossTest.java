package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rejected client certificate must never count as a lost member. */
class CredentialsAreNeverALossTest {
  private static final Answer NO_MEMBER =
      new Answer("192.0.2.99", null, null, null, Failure.REFUSED, "connection refused");

  private SimulatedEtcd sim = SimulatedEtcd.withDown(3, 0);

  /** The API server does not answer in any of these cases. */
  @ParameterizedTest(name = "{0} {1} {2}, a closed port elsewhere {3}: {4}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          ONE,       TWO,       THREE,     ELSEWHERE, STATE
          REJECTING, REJECTING, REJECTING, false,     Unknown
          REJECTING, REJECTING, REJECTING, true,      Unknown
          REJECTING, REJECTING, DOWN,      false,     Unknown
          REJECTING, HIDDEN,    DOWN,      false,     QuorumLost
          HIDDEN,    HIDDEN,    HIDDEN,    true,      Unknown
          HIDDEN,    HIDDEN,    DOWN,      false,     QuorumLost
          """)
  void membersThatRejectCredentialsDoNotCount(
      Fate one, Fate two, Fate three, boolean elsewhere, State state) {
    // Given
    sim.rounds(3);
    sim.apiReachable = false;
    sim.nodesTellTheTruth = false;
    if (elsewhere) {
      sim.otherAnswers.add(NO_MEMBER);
    }

    // When
    TopologyView view = sim.set(0, one).set(1, two).set(2, three).rounds(20);

    // Then
    assertThat(view.state()).isEqualTo(state);
  }

  @Test
  void unreadyNodesProveNothingWithoutCredentials() {
    // Given
    sim.rounds(3);
    sim.credentialProblem = "file /run/mainstay/etcd/ca.crt does not exist";
    sim.notReady.addAll(List.of(0, 1, 2));

    // When
    TopologyView view = sim.rounds(20);

    // Then
    assertThat(view.state()).isEqualTo(State.Unknown);
  }

  @Test
  void unstartedMemberIsUnknownWithoutCredentials() {
    // Given
    sim = SimulatedEtcd.of(Fate.UP, Fate.UNSTARTED);
    State before = sim.rounds(20).state();
    sim.set(1, Fate.REJECTING).set(0, Fate.REJECTING);

    // When
    TopologyView view = sim.rounds(20);

    // Then
    assertThat(before).isEqualTo(State.QuorumLost);
    assertThat(view.state()).isEqualTo(State.Unknown);
  }

  @ParameterizedTest
  @CsvSource({"REJECTING, ca.crt", "HIDDEN, client port"})
  void reasonContainsRemedy(Fate fate, String remedy) {
    // Given
    sim.rounds(3);

    // When
    TopologyView view = sim.set(0, fate).set(1, fate).set(2, fate).rounds(20);

    // Then
    assertThat(StateMessage.of(view)).contains("192.0.2.13: ").contains(remedy);
  }
}
