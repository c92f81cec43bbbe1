package dev.mainstay.operator.agent.handover;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import java.util.ArrayList;
import java.util.List;

/** Bridges the time between the end of another program that had the virtual IPs and keepalived. */
public final class StartupBridge {
  /** keepalived needs a second to start. */
  private static final int SECONDS = 5;

  private StartupBridge() {}

  /** Until keepalived has started, the node with the highest priority answers for each address. */
  public static List<Action> bridge(AgentConfig active) {
    List<Action> actions = new ArrayList<>();
    for (Vip vip : active.ipv4().vips()) {
      int priority = active.all().vrrp(vip.address()).map(Vrrp::priority).orElse(0);
      if (priority == Vrrp.TOP_PRIORITY) {
        actions.add(new Lend(vip.address(), SECONDS));
        actions.add(new Announce(vip.address(), vip.nic()));
      }
    }
    return actions;
  }
}
