package dev.mainstay.operator.agent.handover;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.ConfigBuilder.vrrp;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.node.AgentConfig;
import org.junit.jupiter.api.Test;

/** Who answers for a virtual IP between the end of another program and the start of keepalived. */
class AddressBridgeTest {
  @Test
  void nodeAnswersOnlyForAddressesOfWhichItHasTheTopPriority() {
    // Given: two virtual IPs that prefer different nodes
    AgentConfig text =
        keepalived(vrrp("192.0.2.100", "eth0", 170), vrrp("192.0.2.101", "eth1", 254)).config();

    // Then
    assertThat(AddressBridge.untilKeepalivedStarts(text))
        .containsExactly(new Lend(ip("192.0.2.101"), 5), new Announce(ip("192.0.2.101"), "eth1"));
  }

  @Test
  void firstNodeAnswersAlsoWithThePriorityThatLeavesRoomForARaise() {
    AgentConfig text =
        keepalived(
                vrrp("192.0.2.100", "eth0", 170).rising(),
                vrrp("192.0.2.101", "eth1", 254).rising())
            .config();

    assertThat(AddressBridge.untilKeepalivedStarts(text))
        .containsExactly(new Lend(ip("192.0.2.101"), 5), new Announce(ip("192.0.2.101"), "eth1"));
  }
}
