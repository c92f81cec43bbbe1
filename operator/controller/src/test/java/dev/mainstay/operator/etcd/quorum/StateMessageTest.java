package dev.mainstay.operator.etcd.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateMessageTest {
  @Test
  void missingMemberIsNamedWhileStateIsStillHealthy() {
    // Given
    Assessment seen = SimulatedEtcd.withDown(3, 1).rounds(2).latest();

    // When, Then
    assertThat(StateMessage.of(State.Healthy, seen, Set.of(), null)).startsWith("cp-3: no answer");
  }

  /** The schema refuses an even {@code expectations.members}. */
  @ParameterizedTest
  @CsvSource({"3, correct the field", "4, remove the field"})
  void adviceForAnotherNumberOfVotersCanBeFollowed(int voters, String advice) {
    // Given
    SimulatedEtcd sim = SimulatedEtcd.withDown(voters, 0);
    Rules expectsFive = new Rules(Duration.ofSeconds(10), 1, 5, false, true, List.of());

    // When
    sim.round(2, expectsFive);
    TopologyView view = sim.round(2, expectsFive);

    // Then
    assertThat(view.history().getLast().reason()).contains(advice);
  }
}
