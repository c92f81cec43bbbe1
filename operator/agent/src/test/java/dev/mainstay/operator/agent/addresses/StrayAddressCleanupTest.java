package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.AddressSelection;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A virtual IP on a node whose keepalived does not hold it. */
class StrayAddressCleanupTest {
  private final StrayAddressCleanup strays = new StrayAddressCleanup();

  @ParameterizedTest(name = "{0} with address on {1}, fault ''{2}'': removed {3}")
  @CsvSource({
    "BACKUP, eth0, '', true",
    "FAULT, eth1, '', true",
    "MASTER, eth0, '', false",
    "BACKUP, lo, '', false",
    "BACKUP, eth0, keepalived is unresponsive, false"
  })
  void addressIsRemovedAfterTwoSeconds(String state, String nic, String fault, boolean removed) {
    // When
    List<Action> actions = new ArrayList<>();
    for (long millis = 0; millis < 2000; millis += 1000) {
      actions.addAll(
          strays.next(
              at(millis).state(state).has(nic, "192.0.2.100/24").observe(),
              fault,
              _ -> Verdict.TAKEN));
    }

    // Then
    assertThat(actions).isEmpty();
    var removal =
        new Remove(new AddressSelection.Copies(ADDRESS, null), "keepalived does not hold it");
    assertThat(
            strays.next(
                at(2000).state(state).has(nic, "192.0.2.100/24").observe(),
                fault,
                _ -> Verdict.TAKEN))
        .isEqualTo(removed ? List.of(removal) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN", "VACANT"})
  void addressStaysUnlessAnotherMachineAnswers(Verdict verdict) {
    for (long millis = 0; millis < 10_000; millis += 1000) {
      NodeSnapshot snapshot = at(millis).state("BACKUP").has("eth0", "192.0.2.100/32").observe();

      assertThat(strays.next(snapshot, "", _ -> verdict)).isEmpty();
    }
  }

  @Test
  void addressThatIsAddedAgainGetsNewTwoSeconds() {
    // Given
    strays.next(
        at(0).state("BACKUP").has("eth0", "192.0.2.100/24").observe(), "", _ -> Verdict.TAKEN);
    strays.next(at(2000).state("BACKUP").observe(), "", _ -> Verdict.TAKEN);

    // When
    List<Action> actions =
        strays.next(
            at(3000).state("BACKUP").has("eth0", "192.0.2.100/24").observe(),
            "",
            _ -> Verdict.TAKEN);

    // Then
    assertThat(actions).isEmpty();
  }

  /** Somebody may have added it, because keepalived does not hold it without a load balancer. */
  @Test
  void singleNodeKeepsAddress() {
    // When
    List<Action> actions = new ArrayList<>();
    for (long millis = 0; millis < 10_000; millis += 1000) {
      SnapshotBuilder single = at(millis).with(ConfigBuilder.singleNode()).state("FAULT");
      actions.addAll(
          strays.next(single.has("eth0", "192.0.2.100/24").observe(), "", _ -> Verdict.TAKEN));
    }

    // Then
    assertThat(actions).isEmpty();
  }
}
