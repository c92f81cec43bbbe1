package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.rollout.SimulatedMachines.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.rollout.SimulatedMachines.Host;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.testing.Seeded;
import dev.mainstay.operator.vrrp.rollout.VacantAddresses;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes join, leave, die and return. */
class MembershipTest {
  @ParameterizedTest
  @CsvSource({"1, v1", "3, v1", "1, v2", "3, v2", "3, broken"})
  void newNodesStandByWhateverTheRolloutDoes(int nodes, String template) {
    // Given
    var cluster = new SimulatedMachines(new Random(1), nodes);
    cluster.wantedTemplate = template;
    cluster.seconds(2);

    // When
    List<Host> joined = List.of(cluster.join(), cluster.join());
    cluster.seconds(15);

    // Then
    assertThat(joined).allMatch(node -> node.holds || node.hears(cluster.holders().getFirst()));
    assertThat(cluster.steps).noneMatch(VacantAddresses.Take.class::isInstance);
  }

  @Test
  void successorOfTheOnlyNodeTakesTheAddressAndYieldsUntilThatNodeKnowsIt() {
    // Given
    var cluster = new SimulatedMachines(new Random(1), 1);
    Host old = cluster.holders().getFirst();
    Host successor = cluster.join();

    // When, Then
    old.powered = false;
    cluster.seconds(10);
    assertThat(cluster.holders()).isEmpty();
    cluster.seconds(5);
    assertThat(cluster.holders()).containsExactly(successor);

    old.powered = true;
    old.kubelet = false;
    cluster.seconds(2);
    assertThat(cluster.holders()).containsExactly(old);

    old.kubelet = true;
    cluster.seconds(10);
    assertThat(successor.hears(old)).isTrue();
    assertThat(NodeConfig.read(successor.running).unaware()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"interface, 0", "address, 1"})
  void twoNodesThatBootWithAnotherPlaceDoNotWaitForTheThird(String changed, int unaware) {
    // Given
    var cluster = new SimulatedMachines(new Random(1), 3);
    List<Host> nodes = List.copyOf(cluster.machines.values());

    // When
    nodes.getFirst().powered = false;
    for (Host node : nodes.subList(1, 3)) {
      node.nic = changed.equals("interface") ? "enp1s0" : node.nic;
      node.address = changed.equals("address") ? cluster.newAddress() : node.address;
    }
    cluster.seconds(20);

    // Then
    assertThat(cluster.holders()).hasSize(1);
    assertThat(nodes.get(1).hears(nodes.get(2))).isTrue();
    assertThat(NodeConfig.read(nodes.get(1).running).unaware(VIP)).hasSize(unaware);
  }

  @Test
  void nodesYieldToAnAbsentMemberThatIsNoLongerTheirPeer() {
    // Given
    var cluster = new SimulatedMachines(new Random(1), 3);
    List<Host> nodes = List.copyOf(cluster.machines.values());
    Host third = nodes.getFirst();

    // When
    third.powered = false;
    third.selected = false;
    nodes.subList(1, 3).forEach(node -> node.nic = "enp1s0");
    cluster.seconds(20);
    third.powered = true;
    third.kubelet = false;
    cluster.seconds(3);

    // Then
    assertThat(cluster.steps).anyMatch(VacantAddresses.Take.class::isInstance);
    assertThat(cluster.holders()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          CASE,                          API SERVERS OF A, B'S PROBES, B'S STATE, MAY TAKE
          both have had no answer,       1,                true,       FAULT,     '[a, b]'
          a may be deaf,                 0,                true,       FAULT,     [b]
          b has had an answer,           1,                false,      FAULT,
          b stands by and hears a holder, 1,               ,           BACKUP,
          b has an older agent,          1,                ,           FAULT,     [a]
          """)
  void silenceCountsOnlyIfNobodyObjects(
      String name, int up, Boolean silent, String state, String nodes) {
    // Given
    Map<String, NodeReport> reports =
        Map.of(
            "a", report(up, "FAULT").withVacant(Map.of(VIP, true)),
            "b", report(1, state).withVacant(silent == null ? Map.of() : Map.of(VIP, silent)));

    // When
    Set<String> witnesses = VacantAddresses.in(reports).get(VIP);

    // Then
    assertThat(Objects.toString(witnesses, null)).isEqualTo(nodes);
  }

  private static NodeReport report(int up, String state) {
    var twin = new NodeReport.LoadBalancer(true, up, "", true, Map.of(), List.of());
    var vrrp = new NodeReport.Vrrp(VIP, "eth0", state, "", false);
    return new NodeReport("", List.of(vrrp), null, Map.of("a", twin), null, null, true, null);
  }

  @Seeded(40)
  void addressEndsWithOneHolderWhateverOverlaps(int seed) {
    var random = new Random(seed);
    var cluster = new SimulatedMachines(random, 1 + random.nextInt(3));
    int shared = 0;
    for (int event = 0; event < 12; event++) {
      disturb(cluster, random);
      for (int second = random.nextInt(3) == 0 ? 20 : random.nextInt(3); second > 0; second--) {
        cluster.second();
        shared = cluster.holders().size() > 1 ? shared + 1 : 0;
        assertThat(shared).as("seconds with two holders after %s", cluster.steps).isLessThan(3);
      }
    }
    if (cluster.machines.values().stream().noneMatch(Host::up)) {
      cluster.join();
    }
    cluster.seconds(40);
    assertThat(cluster.holders()).as("%s", cluster.steps.getLast()).hasSize(1);
  }

  private static void disturb(SimulatedMachines cluster, Random random) {
    List<Host> all = List.copyOf(cluster.machines.values());
    Host node = all.get(random.nextInt(all.size()));
    switch (random.nextInt(8)) {
      case 0, 1 -> cluster.join();
      case 2, 3 -> node.powered = false;
      case 4 -> cluster.machines.values().removeIf(one -> one == node && all.size() > 1);
      case 5 -> {
        node.powered = true;
        node.kubelet = random.nextBoolean();
      }
      case 6 -> {
        node.powered = true;
        node.kubelet = true;
        node.nic = "eth" + random.nextInt(2);
        node.address = random.nextBoolean() ? cluster.newAddress() : node.address;
      }
      default -> cluster.wantedTemplate = "v" + random.nextInt(3);
    }
  }
}
