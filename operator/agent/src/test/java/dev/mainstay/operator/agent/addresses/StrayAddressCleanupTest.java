package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.AddressSelection;
import dev.mainstay.operator.agent.node.ConfigBuilder;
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
  void addressIsRemovedAfterThreeSeconds(String state, String nic, String fault, boolean removed) {
    // When
    List<Action> actions = new ArrayList<>();
    for (long millis = 0; millis < 3000; millis += 1000) {
      actions.addAll(
          strays.next(at(millis).state(state).has(nic, "192.0.2.100/24").observe(), fault));
    }

    // Then
    assertThat(actions).isEmpty();
    var removal =
        new Remove(new AddressSelection.Copies(ADDRESS, null), "keepalived does not hold it");
    assertThat(strays.next(at(3000).state(state).has(nic, "192.0.2.100/24").observe(), fault))
        .isEqualTo(removed ? List.of(removal) : List.of());
  }

  @Test
  void addressThatIsAddedAgainGetsNewThreeSeconds() {
    // Given
    strays.next(at(0).state("BACKUP").has("eth0", "192.0.2.100/24").observe(), "");
    strays.next(at(2000).state("BACKUP").observe(), "");

    // When
    List<Action> actions =
        strays.next(at(3000).state("BACKUP").has("eth0", "192.0.2.100/24").observe(), "");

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
      actions.addAll(strays.next(single.has("eth0", "192.0.2.100/24").observe(), ""));
    }

    // Then
    assertThat(actions).isEmpty();
  }
}
