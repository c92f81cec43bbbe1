package dev.mainstay.operator.etcd.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryTest {
  @Test
  void summaryOfStackedEtcdMentionsApiServer() {
    assertThat(Summary.of(SimulatedEtcd.withDown(3, 1).rounds(10)))
        .startsWith("2 of 3 voters participate, 2 required; losing one more stops the API server.");
  }

  @Test
  void summaryOfExternalEtcdDoesNotMentionApiServer() {
    // Given
    SimulatedEtcd sim = SimulatedEtcd.withDown(3, 1);
    sim.nodesGone.addAll(List.of(0, 1, 2));

    // Then
    assertThat(Summary.of(sim.rounds(10)))
        .startsWith("2 of 3 voters participate, 2 required; losing one more stops every write.");
  }
}
