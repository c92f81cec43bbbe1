package dev.mainstay.operator.etcd.report;

import static dev.mainstay.operator.etcd.quorum.SimulatedEtcd.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Transition;
import dev.mainstay.api.v1alpha1.RestoreStatus;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryTest {
  @ParameterizedTest(name = "{0} to {1}, {2} s after the record: {3}")
  @CsvSource({
    "QuorumLost, AtRisk, -2, true",
    "Unknown, AtRisk, 300, true",
    "Healthy, AtRisk, 20, true",
    "Healthy, AtRisk, -20, false",
    "AtRisk, QuorumLost, 1, false",
    "QuorumLost, Healthy, -600, false",
    "QuorumLost, Healthy, 86400, false"
  })
  void onlyTheChangeThatTheRestoreCausedNamesIt(State from, State to, int seconds, boolean named) {
    // Given
    var restore = new RestoreStatus(START.toString(), "cp-1", "etcd-1", null, null);
    var history =
        List.of(new Transition(START.plusSeconds(seconds).toString(), from, to, "other", "cp-1"));

    // When
    List<Transition> result = History.naming(restore, history);

    // Then
    assertThat(result.getFirst().reason()).contains(named ? "the backup etcd-1" : "other");
    assertThat(History.added(history, result)).isEmpty();
  }
}
