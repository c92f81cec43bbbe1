package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** The states of the node's IPv6 addresses, which the JDK does not tell. */
final class Ipv6Flags {
  private static final int TEMPORARY = 0x01;
  private static final int DAD_FAILED = 0x08;
  private static final int DEPRECATED = 0x20;
  private static final int TENTATIVE = 0x40;

  /** By interface and address. */
  private final Map<String, Map<IpAddress, Integer>> flags = new HashMap<>();

  /** {@code list}: the text of {@code /proc/net/if_inet6}. */
  Ipv6Flags(String list) {
    // The columns are address, number of the interface, prefix length, scope, flags and interface.
    list.lines()
        .filter(line -> !line.startsWith("fe80")) // the interface of each pod has one
        .map(line -> line.split(" +"))
        .filter(words -> words.length == 6)
        .forEach(
            words ->
                flags
                    .computeIfAbsent(words[5], _ -> new HashMap<>())
                    .put(
                        IpAddress.of(HexFormat.of().parseHex(words[0])),
                        HexFormat.fromHexDigits(words[4])));
  }

  /** The same interface with the states of its addresses. */
  Link addTo(Link link) {
    return new Link(
        link.name(),
        link.up(),
        link.loopback(),
        link.mac(),
        link.addresses(),
        having(link, TEMPORARY | DEPRECATED | TENTATIVE | DAD_FAILED),
        having(link, TENTATIVE | DAD_FAILED));
  }

  private List<IpAddress> having(Link link, int any) {
    Map<IpAddress, Integer> known = flags.getOrDefault(link.name(), Map.of());
    return link.addresses().stream()
        .map(IpPrefix::address)
        .filter(address -> (known.getOrDefault(address, 0) & any) != 0)
        .toList();
  }
}
