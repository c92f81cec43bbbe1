package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Return;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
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
  public List<Action> begin(NodeSnapshot snapshot) {
    renewals = 0;
    // Longer than keepalived needs. If it never takes the address, the kernel removes it.
    seconds =
        snapshot.active().isKeepalived() ? snapshot.active().graceMillis() / 1000 + 2 : LEASED;
    // A node in state FAULT must not get the address, and a holder has it.
    lent =
        snapshot.active().all().takes().stream()
            .filter(vip -> snapshot.state(vip).waits())
            .toList();
    List<Action> actions = new ArrayList<>();
    for (Vip vip : lent) {
      actions.add(
          new Log(
              "answering for %s for %d s, until keepalived takes it over on %s"
                  .formatted(vip.address().hostPrefix(), seconds, vip.nic())));
      actions.add(new Lend(vip.address(), seconds));
      actions.add(new Announce(vip.address(), vip.nic()));
    }
    return actions;
  }

  /** Stops renewing, because another configuration is in force. */
  public void end() {
    lent = List.of();
  }

  /** {@code fault}: why keepalived does not work. Then it takes nothing over. */
  public List<Action> next(NodeSnapshot snapshot, String fault) {
    renewals++;
    List<Action> actions = new ArrayList<>();
    for (Vip vip : lent) {
      VrrpState state = snapshot.state(vip);
      if (state.holds()) {
        actions.add(new Return(vip.address()));
        actions.add(new Log("keepalived has taken " + vip.address().hostPrefix() + " over"));
      } else if (state.waits() && renewals <= RENEWALS && fault.isEmpty()) {
        actions.add(new Lend(vip.address(), seconds));
      }
    }
    lent = lent.stream().filter(vip -> !snapshot.state(vip).holds()).toList();
    return actions;
  }
}
