package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.Ipv6Advice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects that the node has lost an address from which it speaks VRRP. A backup without this
 * address hears no holder any more and would take the virtual IP.
 *
 * <p>The agent has to do this, because keepalived's own {@code track_src_ip} has no effect in
 * 2.3.3.
 */
public final class SourceLoss {
  /**
   * An address that is back counts after this time. The holder's kernel asks for the address once a
   * second, and sends no advertisement before it has an answer.
   */
  private static final int SETTLE_MILLIS = 2000;

  private final Map<IpAddress, Long> lastMissing = new HashMap<>();

  /**
   * For each source address of the configuration, whether it counts as lost. That is also so if it
   * has moved to another interface, for example to a new bridge, because keepalived goes on
   * listening on the old one.
   */
  public Map<IpAddress, Boolean> next(AgentConfig active, List<Link> links, long millis) {
    Map<IpAddress, Boolean> lost = new TreeMap<>();
    for (Vrrp vrrp : active.all().vrrp()) {
      if (!AgentConfig.hasSource(vrrp)) {
        continue;
      }
      if (links.stream().noneMatch(l -> l.name().equals(vrrp.nic()) && l.has(vrrp.source()))) {
        lastMissing.put(vrrp.source(), millis);
      }
      Long missing = lastMissing.get(vrrp.source());
      lost.put(vrrp.source(), missing != null && millis - missing < SETTLE_MILLIS);
    }
    return lost;
  }

  /** What has happened to a source address that counts as lost, for the log. */
  public static String cause(IpAddress source, List<Link> links) {
    if (links.stream().anyMatch(link -> link.tentative().contains(source))) {
      return "tentative: duplicate address detection has not ended, or another machine has it";
    }
    return source.family() == Family.IPV4 ? "gone" : "gone. " + Ipv6Advice.LOST;
  }
}
