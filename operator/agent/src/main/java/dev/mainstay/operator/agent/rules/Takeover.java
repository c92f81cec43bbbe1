package dev.mainstay.operator.agent.rules;

import dev.mainstay.operator.agent.rules.Action.Announce;
import dev.mainstay.operator.agent.rules.Action.Lend;
import dev.mainstay.operator.agent.rules.Action.Log;
import dev.mainstay.operator.agent.rules.Action.Return;
import java.util.ArrayList;
import java.util.List;

/**
 * A planned switchover to this node. keepalived takes the address three advertisements after its
 * reload. Until then this node answers for the address already, so no connection falls into a gap.
 */
public final class Takeover {
  /**
   * If keepalived does not take the address, clients use this node until the holder announces the
   * address again. It does so every 60 seconds.
   */
  private static final int RENEWALS = 60;

  /** Renewed every second. kube-vip gets the address when the operator gives it the Lease. */
  private static final int LEASED = 5;

  private List<Vip> lent = List.of();
  private int seconds;
  private int renewals;

  /** Called when a new configuration is in force and keepalived was told to reload. */
  public List<Action> begin(Look look) {
    renewals = 0;
    // Longer than keepalived needs. If it never takes the address, the kernel removes it.
    seconds = look.active().isKeepalived() ? look.active().graceMillis() / 1000 + 2 : LEASED;
    // A node in state FAULT must not get the address, and a holder has it.
    lent =
        look.active().takes().stream()
            .filter(vip -> vip.ipv4() && look.state(vip).waits())
            .toList();
    List<Action> actions = new ArrayList<>();
    for (Vip vip : lent) {
      actions.add(
          new Log(
              "answering for %s for %d s, until keepalived takes it over on %s"
                  .formatted(vip.cidr(), seconds, vip.nic())));
      actions.add(new Lend(vip.cidr(), seconds));
      actions.add(new Announce(vip.address(), vip.nic()));
    }
    return actions;
  }

  /** Stops renewing, because another configuration is in force. */
  public void end() {
    lent = List.of();
  }

  /** {@code fault}: why keepalived does not work. Then it takes nothing over. */
  public List<Action> next(Look look, String fault) {
    renewals++;
    List<Action> actions = new ArrayList<>();
    for (Vip vip : lent) {
      VrrpState state = look.state(vip);
      if (state.holds()) {
        actions.add(new Return(vip.cidr()));
        actions.add(new Log("keepalived has taken " + vip.cidr() + " over"));
      } else if (state.waits() && renewals <= RENEWALS && fault.isEmpty()) {
        actions.add(new Lend(vip.cidr(), seconds));
      }
    }
    lent = lent.stream().filter(vip -> !look.state(vip).holds()).toList();
    return actions;
  }
}
