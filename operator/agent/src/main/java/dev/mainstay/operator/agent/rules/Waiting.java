package dev.mainstay.operator.agent.rules;

import dev.mainstay.operator.agent.rules.Action.Announce;
import dev.mainstay.operator.agent.rules.Action.Lend;
import java.util.ArrayList;
import java.util.List;

/** Bridges the time between the end of another program that had the virtual IPs and keepalived. */
public final class Waiting {
  /** keepalived needs a second to start. */
  private static final int SECONDS = 5;

  private Waiting() {}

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
