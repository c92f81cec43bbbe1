package dev.mainstay.operator.agent.kernel;

import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.net.IpAddress.Family;

/** How nftables spells an address family. */
public final class NftFamily {
  private NftFamily() {}

  /** The family of a table, and the header in a rule. */
  public static ConfigWord keyword(Family family) {
    return family == Family.IPV4 ? word("ip") : word("ip6");
  }

  /** The type of an address in a set. */
  public static ConfigWord addressType(Family family) {
    return family == Family.IPV4 ? word("ipv4_addr") : word("ipv6_addr");
  }
}
