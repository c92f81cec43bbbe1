package dev.mainstay.operator.agent.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.addresses.HolderSearch.Neighbours;
import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether keepalived may start with a virtual IP that it did not have before. */
class HolderSearchTest {
  /** The time in which the nodes with a higher priority start and take the address. */
  @ParameterizedTest(name = "priority {0}, advertisements every {1} ms: {2} ms")
  @CsvSource({"254, 100, 0", "170, 100, 2400", "85, 100, 4828", "170, 1000, 6000"})
  void nodesWithLowerPriorityWaitLonger(int priority, int interval, int patience) {
    assertThat(HolderSearch.patienceMillis(vrrp(priority, interval))).isEqualTo(patience);
  }

  @ParameterizedTest(name = "address {0}, peers {1}: taken {2}, foreign {3}")
  @CsvSource({
    "'', 02:00:00:00:00:12, false, false",
    "02:00:00:00:00:12, 02:00:00:00:00:12, true, false",
    "02:00:00:00:00:99, 02:00:00:00:00:12, true, true",
    "'', '', true, false" // this node has no network, and knows nothing about the address
  })
  void neighboursShowWhoHasTheAddress(String owner, String peer, boolean taken, boolean foreign) {
    // When
    var neighbours =
        new Neighbours(
            owner.isEmpty() ? List.of() : List.of(owner), peer.isEmpty() ? Set.of() : Set.of(peer));

    // Then
    assertThat(neighbours.taken(vrrp(254, 100))).isEqualTo(taken);
    assertThat(neighbours.foreign(vrrp(254, 100)).orElse(""))
        .isEqualTo(
            foreign
                ? "a machine that is none of the nodes has 192.0.2.100, too (hardware address "
                    + owner
                    + ")"
                : "");
  }

  private static Vrrp vrrp(int priority, int interval) {
    return ConfigBuilder.vrrp(
        "192.0.2.100", "eth0", priority, interval, "192.0.2.11", "192.0.2.12");
  }
}
