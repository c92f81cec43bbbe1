package dev.mainstay.operator.agent.action;

import dev.mainstay.operator.agent.kernel.AddressOptions;
import dev.mainstay.operator.agent.node.Keepalived;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import java.util.stream.Stream;

/** One change of the node. */
public sealed interface Action {
  /**
   * This node answers for an address for some seconds. It is added to lo, because keepalived
   * removes it from its own interface when it starts or reloads. The kernel removes it when the
   * time is over, so nothing remains if the agent dies. An address that is announced by BGP is
   * added again without an end.
   */
  record Lend(IpAddress address, int seconds) implements Action {}

  /** Adds an address without a lifetime. */
  record Add(IpPrefix prefix, String nic, AddressOptions options) implements Action {}

  /** Tells the neighbours that this node has the address. */
  record Announce(IpAddress address, String nic) implements Action {}

  /** Removes a lent address from lo. It may be gone already. */
  record Return(IpAddress address) implements Action {}

  /** Removes the entry of an address from the kernel's table of neighbours. */
  record ForgetNeighbour(Vip vip) implements Action {}

  /** Moves a lent address from lo to its interface, where it stays as an ordinary address. */
  record Settle(Vip vip) implements Action {}

  /** Renews the lifetimes of the addresses that a file in the shared folder lists. */
  record Renew(String file) implements Action {}

  record Remove(AddressSelection selection, String reason) implements Action {}

  /** {@code name}: as the command kill understands it. */
  record Signal(long pid, String name) implements Action {}

  /** Empties the file into which keepalived writes the data that the agent asked for. */
  record ClearAnswer() implements Action {}

  /** Makes keepalived's check accept one silent load balancer for 30 seconds, or ends that. */
  record TolerateSilence(boolean tolerated) implements Action {}

  record Log(String message) implements Action {}

  static List<Signal> kill(Keepalived keepalived) {
    return Stream.of(keepalived.vrrp(), keepalived.parent())
        .filter(task -> task.pid() > 0)
        .map(task -> new Signal(task.pid(), "KILL"))
        .toList();
  }
}
