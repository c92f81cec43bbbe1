package dev.mainstay.operator.agent.config;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.changes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Settle;
import dev.mainstay.operator.agent.action.AddressSelection.Leftovers;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node does with its virtual IPs when it leaves the endpoint. */
class DepartureTest {
  private static final Remove REMOVAL =
      new Remove(new Leftovers(List.of(VIP), ":ms0"), "the node has left the endpoint");

  @ParameterizedTest(name = "{0}, operator says ''{1}'': kept {2}")
  @CsvSource({
    "MASTER, 'true keep_192.0.2.100/32', true",
    "MASTER, true, false",
    "MASTER, '', false",
    "BACKUP, 'true keep_192.0.2.100/32', false"
  })
  void holderKeepsAddressThatTheClusterUses(String state, String removed, boolean kept) {
    // Given
    String file = removed.replace(' ', '\n').replace('_', ' ');

    // When
    NodeSnapshot snapshot = at(0).state(state).has(VIP.nic(), "192.0.2.100/32").observe();
    var departure = Departure.of(snapshot, List.of(), file);

    // Then
    assertThat(changes(departure.before()))
        .isEqualTo(kept ? List.of(new Lend(ADDRESS, 60)) : List.of());
    assertThat(changes(departure.after(":ms0")))
        .isEqualTo(kept ? List.of(REMOVAL, new Settle(VIP)) : List.of(REMOVAL));
  }

  /** Another node has the address by then. */
  @Test
  void nodeWithoutTheAddressDoesNotKeepItAlthoughItsStateSaysMaster() {
    // Given
    NodeSnapshot snapshot = at(0).state("MASTER").observe();

    // When
    var departure = Departure.of(snapshot, List.of(), "true\nkeep 192.0.2.100/32");

    // Then
    assertThat(changes(departure.before())).isEmpty();
  }

  @Test
  void addressOfAnotherProgramIsNotRemoved() {
    // When
    var departure = Departure.of(at(0).waiting().observe(), List.of(), "true");

    // Then
    assertThat(departure.after(":ms0")).isEmpty();
  }
}
