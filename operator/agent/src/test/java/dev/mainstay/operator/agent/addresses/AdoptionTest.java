package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.changes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Return;
import dev.mainstay.operator.agent.action.AddressSelection.Copies;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Virtual IPs that a node has before its keepalived starts. */
class AdoptionTest {
  private static final Lend LENT = new Lend(ADDRESS, 10);
  private static final AgentConfig CANDIDATE = keepalived().config();

  private final Adoption adoption = new Adoption();

  @Test
  void addressStaysReachableUntilKeepalivedHoldsIt() {
    assertThat(changes(adoption.begin(CANDIDATE, first().has("eth0", "192.0.2.100/24").observe())))
        .containsExactly(LENT, new Announce(ADDRESS, "eth0"));
    assertThat(adoption.next(at(0).state("FAULT").observe(), vip -> false)).containsExactly(LENT);
    assertThat(adoption.next(at(0).state("MASTER").observe(), vip -> false))
        .containsExactly(
            new Remove(new Copies(ADDRESS, VIP), "keepalived has taken it over"),
            new Return(ADDRESS));
    assertThat(adoption.next(at(0).state("MASTER").observe(), vip -> false)).isEmpty();
  }

  @Test
  void addressIsNotRenewedOnceAnotherNodeMayHoldIt() {
    // Given
    adoption.begin(CANDIDATE, first().has("eth0", "192.0.2.100/24").observe());

    // Then
    assertThat(adoption.next(at(0).state("FAULT").observe(), vip -> true)).isEmpty();
  }

  @Test
  void addressThatKeepalivedRunsAlreadyIsNotAdopted() {
    assertThat(adoption.begin(CANDIDATE, at(0).has("eth0", "192.0.2.100/32").observe())).isEmpty();
  }

  /** keepalived has not started yet, because another program had the address. */
  @Test
  void addressIsAdoptedWhenKeepalivedNoLongerWaitsForAnotherProgram() {
    assertThat(adoption.begin(CANDIDATE, at(0).waiting().has("eth0", "192.0.2.100/32").observe()))
        .contains(LENT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lo", "none"})
  void addressThatIsOnNoInterfaceIsNotAdopted(String nic) {
    // Given
    SnapshotBuilder snapshot = nic.equals("lo") ? first().has("lo", "192.0.2.100/32") : first();

    // Then
    assertThat(adoption.begin(CANDIDATE, snapshot.observe())).isEmpty();
  }

  @Test
  void addressOfAnotherProgramIsNotAdopted() {
    // Given
    AgentConfig awaiting = keepalived().awaiting(2112).config();

    // Then
    assertThat(adoption.begin(awaiting, first().has("eth0", "192.0.2.100/32").observe())).isEmpty();
  }

  /** With an address of its own, the node would hear only itself. */
  @Test
  void nodeRemovesItsCopyIfAnotherNodeHoldsTheAddress() {
    // Given
    NodeSnapshot snapshot = first().has("eth0", "192.0.2.100/24").observe();

    // Then
    assertThat(Adoption.dropCopies(CANDIDATE, snapshot, vip -> true))
        .containsExactly(new Remove(new Copies(ADDRESS, null), "another node holds it"));
    assertThat(Adoption.dropCopies(CANDIDATE, snapshot, vip -> false)).isEmpty();
  }

  /** A node without any configuration yet. */
  private static SnapshotBuilder first() {
    return at(0).unconfigured();
  }
}
