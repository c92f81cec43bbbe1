package dev.mainstay.operator.agent.config;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Settle;
import dev.mainstay.operator.agent.action.AddressSelection.Leftovers;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * A node that leaves its endpoint. keepalived stops in between {@link #before} and {@link #after}.
 *
 * @param left the configuration that ends
 * @param kept virtual IPs that stay on the node as ordinary addresses
 * @param waiting whether keepalived never started, because another program has the addresses
 */
public record Departure(AgentConfig left, List<Vip> kept, boolean waiting) {
  private static final int SECONDS = 60;

  public Departure {
    kept = List.copyOf(kept);
  }

  /**
   * The holder keeps the addresses that the cluster names as its own.
   *
   * @param adopted addresses that the node had before, and that its keepalived does not hold yet
   * @param removed what the operator writes when the whole endpoint is removed, with a line like
   *     {@code keep 192.0.2.100/32} for each of them; empty text if only this node leaves
   */
  public static Departure of(NodeSnapshot snapshot, List<Vip> adopted, String removed) {
    List<IpAddress> lent = adopted.stream().map(Vip::address).toList();
    List<String> named = removed.lines().toList();
    return new Departure(
        snapshot.active(),
        snapshot.active().vips().stream()
            // A killed keepalived leaves its last state behind, and another node has the address.
            .filter(
                vip ->
                    (snapshot.state(vip).holds() && snapshot.has(vip))
                        || lent.contains(vip.address()))
            .filter(vip -> named.contains("keep " + vip.address().hostPrefix()))
            .toList(),
        snapshot.waiting());
  }

  public List<Action> before() {
    List<Action> actions = new ArrayList<>();
    actions.add(new Log("this node has left the endpoint: keepalived hands over and stops"));
    kept.forEach(vip -> actions.add(new Lend(vip.address(), SECONDS)));
    return actions;
  }

  public List<Action> after(String label) {
    List<Action> actions = new ArrayList<>();
    if (!waiting) {
      actions.add(new Remove(new Leftovers(left.vips(), label), "the node has left the endpoint"));
    }
    for (Vip vip : kept) {
      actions.add(
          new Log(
              "%s stays on %s as an ordinary address"
                  .formatted(vip.address().hostPrefix(), vip.nic())));
      actions.add(new Settle(vip));
    }
    return actions;
  }
}
