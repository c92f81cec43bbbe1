package dev.mainstay.operator.agent.redirect;

import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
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

  /** Whether the kernel asks the chain before ours. */
  public static boolean comesFirst(NatChain chain) {
    return Set.of("ip", "inet").contains(chain.family())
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
   */
  public static boolean take(String listing, int port, List<Vip> vips) {
    var sendsPort =
        Pattern.compile("(tcp|th) dport ([{][^}]*[^0-9])?" + port + "([^0-9].*)?(dnat|redirect)");
    return listing
        .lines()
        .map(line -> COMMENT.matcher(line).replaceFirst(""))
        .filter(line -> !line.contains("ip6 ") && !line.contains("ipv6 "))
        .filter(line -> sendsPort.matcher(line).find())
        .anyMatch(line -> isForUs(line, vips));
  }

  private static boolean isForUs(String rule, List<Vip> vips) {
    if (!rule.contains("ip daddr ")) {
      return true;
    }
    int target = rule.indexOf("dnat");
    String match = target < 0 ? rule : rule.substring(0, target);
    return !match.contains("ip daddr != ")
        && vips.stream()
            .map(vip -> "ip daddr.*[^0-9.]" + Pattern.quote(vip.address().toString()) + "[^0-9./]")
            .anyMatch(address -> Pattern.compile(address).matcher(match).find());
  }
}
