package dev.mainstay.operator.agent.handover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.rules.KeepalivedText;
import org.junit.jupiter.api.Test;

/** Who answers for a virtual IP between the end of another program and the start of keepalived. */
class StartupBridgeTest {
  @Test
  void nodeAnswersOnlyForAddressesOfWhichItHasTheTopPriority() {
    // Given: two virtual IPs that prefer different nodes
    KeepalivedText text =
        KeepalivedText.parse(
            """
            # mainstay endpoint=main node=cp-1 generation=1
            # mainstay instance address=192.0.2.100/32 interface=eth0
            # mainstay instance address=192.0.2.101/32 interface=eth1
            vrrp_instance 192.0.2.100 {
                interface eth0
                priority 170
            }
            vrrp_instance 192.0.2.101 {
                interface eth1
                priority 254
            }
            """);

    // Then
    assertThat(StartupBridge.bridge(text))
        .containsExactly(new Lend("192.0.2.101/32", 5), new Announce("192.0.2.101", "eth1"));
  }
}
