package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import org.jspecify.annotations.Nullable;

/**
 * An address that the kernel has.
 *
 * @param prefix null for the near end of a point-to-point link: the length belongs to its peer
 * @param label of an IPv4 address; empty text without one
 */
public record InterfaceAddress(
    String nic, IpAddress address, @Nullable IpPrefix prefix, String label) {
  /** An address without a prefix length or a label of its own. */
  public static InterfaceAddress host(String nic, IpAddress address) {
    return new InterfaceAddress(nic, address, address.hostPrefix(), "");
  }

  /** Whether this is the virtual IP as keepalived and kube-vip add it. */
  public boolean is(Vip vip) {
    return nic.equals(vip.nic()) && vip.address().hostPrefix().equals(prefix);
  }

  public String text() {
    return prefix == null ? address.toString() : prefix.toString();
  }
}
