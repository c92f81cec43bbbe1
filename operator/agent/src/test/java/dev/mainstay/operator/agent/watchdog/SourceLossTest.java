package dev.mainstay.operator.agent.watchdog;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Link;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When keepalived is told that the node has lost the address from which it speaks VRRP. */
class SourceLossTest {
  private static final AgentConfig ACTIVE = keepalived().config();
  private static final List<Link> WHOLE = on("eth0", "192.0.2.11/24");

  private final SourceLoss loss = new SourceLoss();

  @Test
  void addressCountsAgainTwoSecondsAfterItIsBack() {
    List<Boolean> lost = new ArrayList<>();
    lost.add(lost(WHOLE, 0));
    lost.add(lost(on("eth0"), 100));
    lost.add(lost(on("eth0"), 5000));
    lost.add(lost(WHOLE, 5001));
    lost.add(lost(WHOLE, 6999));
    lost.add(lost(WHOLE, 7000));

    assertThat(lost).containsExactly(false, true, true, true, true, false);
  }

  /** keepalived goes on listening on the old interface. */
  @Test
  void addressThatMovesToBridgeIsLost() {
    assertThat(lost(on("br0", "192.0.2.11/24"), 0)).isTrue();
  }

  private boolean lost(List<Link> links, long millis) {
    return loss.next(ACTIVE, links, millis).get(ip("192.0.2.11"));
  }

  private static List<Link> on(String nic, String... addresses) {
    return List.of(new Link(nic, true, false, null, prefixes(addresses)));
  }
}
