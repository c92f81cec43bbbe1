package dev.mainstay.operator.agent.rules;

/**
 * A virtual IP as keepalived.conf names it.
 *
 * @param cidr address with its full prefix length, for example 192.0.2.100/32
 * @param nic interface on which keepalived adds it
 */
public record Vip(String cidr, String nic) {
  public String address() {
    return withoutLength(cidr);
  }

  /**
   * Whether the nodes announce the address by BGP. Then it is on the loopback interface of every
   * node, and nobody asks for it by ARP.
   */
  public boolean routed() {
    return nic.equals("lo");
  }

  /** The agent announces and lends only IPv4 addresses. IPv6 would need other announcements. */
  public boolean ipv4() {
    return cidr.indexOf(':') < 0;
  }

  public static String withoutLength(String cidr) {
    int slash = cidr.indexOf('/');
    return slash < 0 ? cidr : cidr.substring(0, slash);
  }
}
