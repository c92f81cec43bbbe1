package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.agent.node.SnapshotBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.TEXT;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.VIP;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Return;
import dev.mainstay.operator.agent.action.AddressSelection.Copies;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import dev.mainstay.operator.agent.rules.KeepalivedText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Virtual IPs that a node has before its keepalived starts. */
class AdoptionTest {
  private static final Lend LENT = new Lend(VIP.cidr(), 10);
  private static final KeepalivedText CANDIDATE = KeepalivedText.parse(TEXT);

  private final Adoption adoption = new Adoption();

  @Test
  void addressStaysReachableUntilKeepalivedHoldsIt() {
    assertThat(changes(adoption.begin(CANDIDATE, first().has("eth0", ADDRESS + "/24").observe())))
        .containsExactly(LENT, new Announce(ADDRESS, "eth0"));
    assertThat(adoption.next(at(0).state("FAULT").observe(), vip -> false)).containsExactly(LENT);
    assertThat(adoption.next(at(0).state("MASTER").observe(), vip -> false))
        .containsExactly(
            new Remove(new Copies(ADDRESS, VIP), "keepalived has taken it over"),
            new Return(VIP.cidr()));
    assertThat(adoption.next(at(0).state("MASTER").observe(), vip -> false)).isEmpty();
  }

  @Test
  void addressIsNotRenewedOnceAnotherNodeMayHoldIt() {
    // Given
    adoption.begin(CANDIDATE, first().has("eth0", ADDRESS + "/24").observe());

    // Then
    assertThat(adoption.next(at(0).state("FAULT").observe(), vip -> true)).isEmpty();
  }

  @Test
  void addressThatKeepalivedRunsAlreadyIsNotAdopted() {
    assertThat(adoption.begin(CANDIDATE, at(0).has("eth0", ADDRESS + "/32").observe())).isEmpty();
  }

  /** keepalived has not started yet, because another program had the address. */
  @Test
  void addressIsAdoptedWhenKeepalivedNoLongerWaitsForAnotherProgram() {
    assertThat(adoption.begin(CANDIDATE, at(0).waiting().has("eth0", ADDRESS + "/32").observe()))
        .contains(LENT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lo", "none"})
  void addressThatIsOnNoInterfaceIsNotAdopted(String nic) {
    // Given
    SnapshotBuilder snapshot = nic.equals("lo") ? first().has("lo", ADDRESS + "/32") : first();

    // Then
    assertThat(adoption.begin(CANDIDATE, snapshot.observe())).isEmpty();
  }

  @Test
  void addressOfAnotherProgramIsNotAdopted() {
    // Given
    KeepalivedText awaiting =
        KeepalivedText.parse(TEXT.replaceFirst("\n", "\n# mainstay await port=2112\n"));

    // Then
    assertThat(adoption.begin(awaiting, first().has("eth0", ADDRESS + "/32").observe())).isEmpty();
  }

  /** With an address of its own, the node would hear only itself. */
  @Test
  void nodeRemovesItsCopyIfAnotherNodeHoldsTheAddress() {
    // Given
    NodeSnapshot snapshot = first().has("eth0", ADDRESS + "/24").observe();

    // Then
    assertThat(Adoption.dropCopies(CANDIDATE, snapshot, vip -> true))
        .containsExactly(new Remove(new Copies(ADDRESS, null), "another node holds it"));
    assertThat(Adoption.dropCopies(CANDIDATE, snapshot, vip -> false)).isEmpty();
  }

  /** A node without any configuration yet. */
  private static SnapshotBuilder first() {
    return at(0).text("");
  }

  private static List<Action> changes(List<Action> actions) {
    return actions.stream().filter(action -> !(action instanceof Log)).toList();
  }
}
