package dev.mainstay.operator.endpoint.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Messages;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Done;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests virtual IPs that are in use before Mainstay is installed. */
class AdoptionTest {
  /** {@code owners}: nodes that have the address. The first one answers on it. */
  @ParameterizedTest
  @CsvSource({"b, b a c", "c, c a b", "c a, c a b"})
  void nodeWithTheAddressStartsVrrpFirst(String owners, String order) {
    // Given
    var cluster = new FakeCluster("a", "b", "c");
    cluster.owners = List.of(owners.split(" ", -1));

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(written(steps)).isEqualTo(order);
    assertThat(steps).endsWith(new Done());
    assertThat(cluster.holder).isEqualTo(order.substring(0, 1));
  }

  @Test
  void otherNodesWaitUntilKeepalivedHoldsTheAddress() {
    // Given: its keepalived has the text and is not the holder yet
    var cluster = new FakeCluster("a", "b");
    cluster.run();
    cluster.written.remove("a");
    cluster.running.remove("a");
    cluster.owners = List.of("b");

    // Then
    assertThat(Messages.ofWait(cluster.next()))
        .contains("192.0.2.100 is on node b", "node a waits");
  }

  @Test
  void nodeThatHasAllAddressesIsFirst() {
    // Given
    var cluster = new FakeCluster("a", "b", "c");
    cluster.owners = List.of("a", "b");
    cluster.secondOwners = List.of("b");

    // Then
    assertThat(written(cluster.run())).isEqualTo("b a c");
  }

  /** Whichever node began would take an address away from the other one. */
  @Test
  void addressesOnDifferentNodesNeedHelp() {
    // Given
    var cluster = new FakeCluster("a", "b");
    cluster.owners = List.of("a");
    cluster.secondOwners = List.of("b");

    // Then
    assertThat(Messages.ofWait(cluster.run().getLast()))
        .contains(
            "192.0.2.101 is on node b, but node a has another one",
            "Add 192.0.2.101 to node a as well");
  }

  @Test
  void noHelpIsNeededWhileNodeWithAllAddressesTakesThemOver() {
    // Given: node b has both, and its keepalived has the text and is not the holder yet
    var cluster = new FakeCluster("a", "b");
    cluster.run();
    cluster.written.remove("a");
    cluster.running.remove("a");
    cluster.owners = List.of("b", "a");
    cluster.secondOwners = List.of("b");

    // Then
    assertThat(Messages.ofWait(cluster.next())).contains("node a waits for that");
  }

  @Test
  void allNodesArePreparedWhileOtherProgramHasAddress() {
    // Given
    var cluster = new FakeCluster("a", "b", "c");
    cluster.managed = "kube-vip has it";

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(written(steps)).isEqualTo("a b c");
    assertThat(steps)
        .endsWith(new Wait(EndpointReason.ADDRESS_MANAGED_BY_KUBE_VIP, "kube-vip has it"));
  }

  @Test
  void noNodeStartsWhileForeignMachineHasAddress() {
    // Given
    var cluster = new FakeCluster("a", "b");
    cluster.run();
    cluster.refused.put("a", "a machine that is none of the nodes has 192.0.2.100, too");

    // Then
    assertThat(Messages.ofStop(cluster.next()))
        .contains("node a does not start VRRP", "Remove the address from that machine");
  }

  private static String written(List<RolloutStep> steps) {
    return String.join(
        " ",
        steps.stream()
            .flatMap(s -> s instanceof WriteConfig w ? List.of(w.node()).stream() : null)
            .toList());
  }
}
