package dev.mainstay.operator.agent.kernel;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * ARP on the node's Ethernet interfaces, and neighbour discovery for IPv6 addresses. No call waits.
 * For one thread. Tests have a fake.
 */
public interface Arp {
  /**
   * The machine with the hardware address {@code from} tells {@code to} that it has the address.
   */
  record Reply(IpAddress address, String from, String to) {}

  /**
   * Asks who has an address. No neighbour changes its cache entry for that address. For IPv4, the
   * request has no sender address (RFC 5227, section 2.1.1). Needs NET_RAW.
   *
   * @param mac hardware address of the interface
   */
  void probe(String nic, String mac, IpAddress address) throws IOException;

  /** The replies that have arrived since the last call. */
  List<Reply> replies();

  /** Hardware addresses of all interfaces of this node, also of those without an IP address. */
  Set<String> ownHardwareAddresses() throws IOException;
}
