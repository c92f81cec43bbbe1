package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.rollout.NetworkedNodes.address;
import static dev.mainstay.operator.endpoint.rollout.NetworkedNodes.kubeVip;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.mainstay.operator.endpoint.rollout.NetworkedNodes.Cable;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.testing.Seeded;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fault of one network stops neither the addresses of the others nor a roll-out. */
class NetworkFaultsTest {
  private static final String KEEPALIVED = "HAProxyKeepalived";
  private static final String KUBE_VIP = "KubeVip";

  /** Network 0 always works, so the spec can be served. */
  @Seeded(25)
  void rollOutEndsWhateverHappensToTheOtherNetworks(int seed) {
    // Given
    var random = new Random(seed * 7919L);
    var cluster = new NetworkedCluster(provider(random), 2 + random.nextInt(3), 3);
    NetworkedNodes nodes = cluster.nodes;
    for (int network = 0; network < nodes.networks; network++) {
      nodes.elected.put(network, nodes.names.get(random.nextInt(nodes.names.size())));
    }
    for (int network = 1; network < nodes.networks; network++) {
      int pulledOfFour = random.nextInt(5);
      for (String node : nodes.names) {
        if (random.nextInt(4) < pulledOfFour) {
          nodes.pulled.add(new Cable(node, network));
        }
      }
      if (random.nextInt(4) == 0) {
        nodes.split.add(network);
      }
    }
    if (random.nextInt(4) == 0) {
      cluster.wanted.removeLast();
    }

    // When
    cluster.version = "v2";
    cluster.provider = random.nextInt(3) == 0 ? provider(random) : cluster.provider;

    // Then
    assertThatCode(() -> assertRollsOut(cluster))
        .as("seed %d: pulled %s, split %s", seed, nodes.pulled, nodes.split)
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {KEEPALIVED, KUBE_VIP})
  void addressOfDeadNetworkCanBeRemovedInTheMiddleOfRollOut(String provider) {
    // Given
    var cluster = new NetworkedCluster(provider, 3, 2);
    cluster.nodes.names.forEach(node -> cluster.nodes.pulled.add(new Cable(node, 1)));
    cluster.version = "v2";

    // When
    cluster.wanted.removeLast();

    // Then
    assertRollsOut(cluster);
    assertThat(cluster.nodes.written.values())
        .noneMatch(text -> NodeConfig.read(text).has(ip(address(1))));
  }

  @ParameterizedTest
  @ValueSource(strings = {KEEPALIVED, KUBE_VIP})
  void rollOutWaitsForNodeThatLacksItsOnlyNetwork(String provider) {
    // Given
    var cluster = new NetworkedCluster(provider, 3, 1);
    cluster.nodes.pulled.add(new Cable("3", 0));

    // When
    cluster.version = "v2";

    // Then
    assertThat(cluster.run().getLast().description()).contains("of node 3", "FAULT");
    assertThat(cluster.nodes.pods.get(Component.LB_A)).containsEntry("1", "v1");
  }

  @Test
  void addressOfNetworkThatHasJustReturnedIsKeptWhileTheProviderChanges() {
    // Given
    var cluster = new NetworkedCluster(KEEPALIVED, 3, 2);
    cluster.nodes.names.forEach(node -> cluster.nodes.justPlugged.add(new Cable(node, 1)));

    // When
    cluster.provider = KUBE_VIP;

    // Then
    List<RolloutStep> steps = cluster.run();
    assertThat(steps.subList(0, steps.indexOf(new RolloutStep.Apply(kubeVip(0)))))
        .as("steps before the first kube-vip")
        .last()
        .matches(
            step ->
                step instanceof RolloutStep.WriteConfig w
                    && NodeConfig.read(w.text()).keeps(ip(address(1))));
  }

  /** Node 1 has both Leases at first. */
  @ParameterizedTest(name = "pulled on {0}: node {1}")
  @CsvSource({"1, 2", "1 2, 3", "2 3, 1", "1 2 3, 1"})
  void leaseGoesToNodeWhoseCableIsPlugged(String pulled, String holder) {
    // Given
    var cluster = new NetworkedCluster(KUBE_VIP, 3, 2);

    // When
    List.of(pulled.split(" ", -1)).forEach(node -> cluster.nodes.pulled.add(new Cable(node, 1)));

    // Then
    assertThat(cluster.run()).last().isEqualTo(new RolloutStep.Done());
    assertThat(cluster.nodes.elected).containsEntry(0, "1").containsEntry(1, holder);
  }

  @Test
  void kubeVipStartsAgainWhenItsCableIsBack() {
    // Given
    var cluster = new NetworkedCluster(KUBE_VIP, 3, 2);
    cluster.nodes.pulled.add(new Cable("1", 1));
    cluster.run();

    // When
    cluster.nodes.pulled.clear();

    // Then
    assertThat(cluster.run())
        .containsExactly(
            new RolloutStep.ReplacePod(kubeVip(1), "1", "vip-1-eth1-1-v1"), new RolloutStep.Done());
  }

  @ParameterizedTest(name = "{0} nodes")
  @ValueSource(ints = {1, 2, 3})
  void interfacesThatWereMadeAgainEndWithOneKubeVipThatHasTheAddress(int count) {
    // Given
    var cluster = new NetworkedCluster(KUBE_VIP, count, 2);

    // When
    cluster.nodes.names.forEach(node -> cluster.nodes.renewed.add(new Cable(node, 1)));

    // Then
    assertThat(cluster.run()).last().isEqualTo(new RolloutStep.Done());
    assertThat(cluster.nodes.names).filteredOn(node -> cluster.nodes.has(node, 1)).hasSize(1);
  }

  private static String provider(Random random) {
    return random.nextBoolean() ? KEEPALIVED : KUBE_VIP;
  }

  private static void assertRollsOut(NetworkedCluster cluster) {
    NetworkedNodes nodes = cluster.nodes;
    assertThat(cluster.run()).last().isEqualTo(new RolloutStep.Done());
    nodes.pods.forEach(
        (component, templates) ->
            assertThat(component.further() ? nodes.online(component.network()) : nodes.names)
                .as("nodes with the new pod %s", component.text())
                .allMatch(node -> templates.get(node).equals(cluster.version)));
    for (int network : cluster.wanted) {
      assertThat(
              nodes.online(network).isEmpty()
                  || nodes.split.contains(network)
                  || nodes.online(network).stream().filter(n -> nodes.has(n, network)).count() == 1)
          .as("one node serves network %d", network)
          .isTrue();
    }
  }
}
