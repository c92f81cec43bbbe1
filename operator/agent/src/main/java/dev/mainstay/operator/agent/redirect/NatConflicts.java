package dev.mainstay.operator.agent.redirect;

import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.agent.kernel.NftFamily;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rules of other programs in nftables that take the API servers' port before ours does. The kernel
 * translates a connection only once, so the first rule wins.
 */
public final class NatConflicts {
  private static final int OUR_PRIORITY = -110;
  private static final Pattern COMMENT = Pattern.compile(" comment \".*");

  private NatConflicts() {}

  /** Whether the kernel asks the chain before ours of that family. */
  public static boolean comesFirst(NatChain chain, Family family) {
    return Set.of(header(family), "inet").contains(chain.family())
        && Set.of("prerouting", "output").contains(chain.hook())
        && chain.priority() < OUR_PRIORITY;
  }

  public static String problem(NatChain chain) {
    return "chain %s of the nftables table %s %s comes first and sends it elsewhere"
        .formatted(chain.name(), chain.family(), chain.table());
  }

  /**
   * Whether a rule sends the port elsewhere, for all addresses or for one of the virtual IPs.
   *
   * @param listing output of {@code nft list chain}
   * @param vips those of the family
   */
  public static boolean take(String listing, int port, Family family, List<Vip> vips) {
    var otherFamily = Pattern.compile(family == Family.IPV4 ? "\\s(ip6|ipv6) " : "\\s(ip|ipv4) ");
    var sendsPort =
        Pattern.compile("(tcp|th) dport ([{][^}]*[^0-9])?" + port + "([^0-9].*)?(dnat|redirect)");
    return listing
        .lines()
        .map(line -> COMMENT.matcher(line).replaceFirst(""))
        .filter(line -> !otherFamily.matcher(line).find())
        .filter(line -> sendsPort.matcher(line).find())
        .anyMatch(line -> isForUs(line, header(family) + " daddr", vips));
  }

  private static String header(Family family) {
    return NftFamily.keyword(family).text();
  }

  private static boolean isForUs(String rule, String destination, List<Vip> vips) {
    if (!rule.contains(destination + " ")) {
      return true;
    }
    int target = rule.indexOf("dnat");
    String match = target < 0 ? rule : rule.substring(0, target);
    return !match.contains(destination + " != ")
        && vips.stream()
            .map(
                vip ->
                    destination
                        + ".*[^0-9a-f.:]"
                        + Pattern.quote(vip.address().toString())
                        + "[^0-9a-f.:/]")
            .anyMatch(address -> Pattern.compile(address).matcher(match).find());
  }
}
