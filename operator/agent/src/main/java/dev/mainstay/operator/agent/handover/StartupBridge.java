package dev.mainstay.operator.agent.handover;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.rules.KeepalivedText;
import dev.mainstay.operator.agent.rules.Vip;
import dev.mainstay.operator.agent.rules.Vrrp;
import java.util.ArrayList;
import java.util.List;

/** Bridges the time between the end of another program that had the virtual IPs and keepalived. */
public final class StartupBridge {
  /** keepalived needs a second to start. */
  private static final int SECONDS = 5;

  private StartupBridge() {}

  /** Until keepalived has started, the node with the highest priority answers for each address. */
  public static List<Action> bridge(KeepalivedText active) {
    List<Action> actions = new ArrayList<>();
    for (Vip vip : active.instances()) {
      if (vip.ipv4()
          && active.vrrpOf(vip).filter(v -> v.priority() == Vrrp.TOP_PRIORITY).isPresent()) {
        actions.add(new Lend(vip.cidr(), SECONDS));
        actions.add(new Announce(vip.address(), vip.nic()));
      }
    }
    return actions;
  }
}
