package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormerAddressesTest {
  private final FormerAddresses former = new FormerAddresses();

  @Test
  void neighbourIsForgottenOnceWhenTheLastHolderHasRemovedTheAddress() {
    assertThat(former.next(at(0).observe(), _ -> Verdict.VACANT)).isEmpty();
    assertThat(without(1000, Verdict.TAKEN)).isEmpty();
    assertThat(without(1900, Verdict.VACANT)).as("during the pause").isEmpty();
    assertThat(without(2000, Verdict.VACANT)).containsExactly(new Action.ForgetNeighbour(VIP));
    assertThat(without(3000, Verdict.VACANT)).isEmpty();
  }

  @Test
  void addressThatSomebodyKeepsIsProbedOnlyForAMinute() {
    former.next(at(0).observe(), _ -> Verdict.UNKNOWN);
    without(1000, Verdict.TAKEN);

    assertThat(without(61_000, Verdict.VACANT)).isEmpty();
  }

  private List<Action> without(long millis, Verdict verdict) {
    return former.next(at(millis).unconfigured().observe(), _ -> verdict);
  }
}
