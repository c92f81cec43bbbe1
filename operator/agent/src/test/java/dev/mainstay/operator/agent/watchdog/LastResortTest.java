package dev.mainstay.operator.agent.watchdog;

import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.loadBalancer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When one load balancer that answers is enough. */
class LastResortTest {
  private final LastResort rule = new LastResort();

  @ParameterizedTest(name = "{0}, {1} load balancers answer, the address is {2}: {3}")
  @CsvSource({
    "FAULT, 1, VACANT, true",
    "FAULT, 1, TAKEN, false",
    "FAULT, 1, UNKNOWN, false",
    "FAULT, 0, VACANT, false",
    "FAULT, 2, VACANT, false",
    "MASTER, 1, VACANT, false"
  })
  void silenceIsToleratedForAVacantAddressUntilBothAnswer(
      String state, int healthy, Verdict verdict, boolean tolerated) {
    assertThat(next(0, state, healthy, verdict)).isEmpty();
    assertThat(next(500, state, healthy, verdict).contains(new Action.TolerateSilence(true)))
        .isEqualTo(tolerated);
    assertThat(next(600, state, 2, verdict).contains(new Action.TolerateSilence(false)))
        .isEqualTo(tolerated);
  }

  private List<Action> next(long millis, String state, int healthy, Verdict verdict) {
    return rule.next(
        at(millis)
            .state(state)
            .loadBalancers(loadBalancer(healthy > 0, 3), loadBalancer(healthy > 1, 3))
            .observe(),
        _ -> verdict);
  }
}
