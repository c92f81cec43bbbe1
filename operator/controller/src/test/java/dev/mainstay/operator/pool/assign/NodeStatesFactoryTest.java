package dev.mainstay.operator.pool.assign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.pool.plan.ServicePods;
import dev.mainstay.operator.protocol.config.PoolConfigWriter;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.NodeStates;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the agents learn about the nodes of their pool. */
class NodeStatesFactoryTest {
  private final SimulatedPools sim =
      new SimulatedPools().pool("lan", "addresses: [192.0.2.200]").service("web", "").settle();

  @Test
  void statesOfThePoolsNodesArriveWithoutAReload() {
    // Given
    String before = PoolConfigWriter.write(sim.config("lan"), "n1");
    change("n1", true, false);
    change("n2", false, true);
    sim.around.pods.put("shop/web", new ServicePods(Set.of("n3"), Set.of("n3", "n1", "other")));

    // When
    PoolConfig read = PoolConfig.read(sim.settle().config("lan").text());

    // Then
    assertThat(read.nodeStates())
        .isEqualTo(
            new NodeStates(
                List.of("n1"),
                List.of("n2"),
                Map.of(IpAddress.of("192.0.2.200"), List.of("n1", "n3"))));
    assertThat(PoolConfigWriter.write(read, "n1")).isEqualTo(before);
  }

  private void change(String name, boolean cordoned, boolean networkUnavailable) {
    sim.around.nodes.compute(
        name,
        (_, n) ->
            new Node(
                name,
                n.labels(),
                n.internalIps(),
                n.addresses(),
                n.podCidrs(),
                cordoned,
                true,
                networkUnavailable));
  }
}
