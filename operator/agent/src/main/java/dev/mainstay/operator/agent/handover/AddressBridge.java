package dev.mainstay.operator.agent.handover;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Add;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Return;
import dev.mainstay.operator.agent.action.AddressSelection;
import dev.mainstay.operator.agent.kernel.AddressOptions;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * How a node has a virtual IP between the end of keepalived and the start of kube-vip. No other
 * node could take over, so the address has no lifetime.
 *
 * <p>It is on lo, where neither program touches it. With {@code arp_ignore=1} the kernel answers
 * ARP only for addresses of the interface that is asked. So there is a copy on that interface, with
 * another prefix length than both programs use.
 *
 * @param slot the number of the endpoint's ports
 */
public record AddressBridge(int slot) {
  /** keepalived needs a second to start. */
  private static final int START_SECONDS = 5;

  private String label() {
    return "lo:keep" + slot;
  }

  public Action begin(IpAddress address) {
    return new Add(address.hostPrefix(), "lo", AddressOptions.labelled(label()));
  }

  /** Only after keepalived has ended, because it takes an address of any length for its own. */
  public Action answerArp(IpAddress address, String nic) {
    return new Add(Link.bridgeCopy(address), nic, AddressOptions.NO_PREFIX_ROUTE);
  }

  public List<Action> end(IpAddress address, String reason) {
    return List.of(
        new Remove(new AddressSelection.Exactly(Link.bridgeCopy(address)), reason),
        new Return(address));
  }

  /** The addresses that an earlier process of the agent has kept. */
  public List<IpAddress> among(List<InterfaceAddress> held) {
    return held.stream()
        .filter(one -> one.label().equals(label()))
        .map(InterfaceAddress::address)
        .toList();
  }

  /** In the other direction, the node with the highest priority answers for each address. */
  public static List<Action> untilKeepalivedStarts(AgentConfig active) {
    List<Action> actions = new ArrayList<>();
    for (Vip vip : active.all().vips()) {
      if (active.all().vrrp(vip.address()).filter(Vrrp::isFirst).isPresent()) {
        actions.add(new Lend(vip.address(), START_SECONDS));
        actions.add(new Announce(vip.address(), vip.nic()));
      }
    }
    return actions;
  }
}
