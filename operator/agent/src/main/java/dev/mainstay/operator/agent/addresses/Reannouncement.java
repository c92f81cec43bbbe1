package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.util.ArrayList;
import java.util.List;

/**
 * Announces the virtual IPs of a holder again after its network was interrupted. Otherwise clients
 * could use the node that took over in between until their ARP entries expire.
 *
 * <p>The API servers are on the other nodes. So if one more answers, the network to its node works
 * again. Nothing is announced while nothing changes: when packets are lost in one direction only,
 * two nodes have the address, and clients would change between them all the time.
 */
public final class Reannouncement {
  private static final int UNKNOWN = -1;

  private int before = UNKNOWN;

  public List<Action> next(NodeSnapshot snapshot, String fault) {
    if (!snapshot.balanced()) {
      return List.of(); // a load balancer that does not answer says nothing about the network
    }
    int known = before;
    before = snapshot.backends();
    if (!fault.isEmpty() || known == UNKNOWN || before <= known) {
      return List.of();
    }
    List<Action> actions = new ArrayList<>();
    for (Vip vip : snapshot.active().all().vips()) {
      if (!vip.routed() && snapshot.state(vip).holds()) {
        actions.add(
            new Log(
                "%d API servers are up, previously %d: announcing %s on %s again"
                    .formatted(before, known, vip.address().hostPrefix(), vip.nic())));
        actions.add(new Announce(vip.address(), vip.nic()));
      }
    }
    return List.copyOf(actions);
  }
}
