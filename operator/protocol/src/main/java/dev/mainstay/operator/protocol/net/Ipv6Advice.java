package dev.mainstay.operator.protocol.net;

/** What operator and agent say about a node that lacks an IPv6 address. */
public final class Ipv6Advice {
  /** Such a node refuses every IPv6 address, so no other remedy works there. */
  public static final String TURNED_OFF =
      "IPv6 turned off by the sysctl disable_ipv6 or the kernel option ipv6.disable";

  /** For an address that the node had before. */
  public static final String LOST =
      "Linux drops IPv6 addresses when a link goes down, and has none with "
          + TURNED_OFF
          + ". Turn both on, add the address again, and set net.ipv6.conf.all.keep_addr_on_down=1";

  private Ipv6Advice() {}
}
