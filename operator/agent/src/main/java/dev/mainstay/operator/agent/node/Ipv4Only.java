package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Keep;
import dev.mainstay.operator.protocol.config.NodeConfig.Peers;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.List;
import java.util.function.Function;

/**
 * The one place that leaves IPv6 addresses out. ARP, the tables of nftables, the lists of clients
 * and the agent's pages exist only for IPv4.
 */
public final class Ipv4Only {
  private Ipv4Only() {}

  static NodeConfig part(NodeConfig all) {
    return new NodeConfig(
        all.head(),
        all.awaitedPort(),
        only(all.vips(), Vip::address),
        only(all.takes(), Vip::address),
        only(all.peers(), Peers::address),
        only(all.keeps(), Keep::address),
        all.healthPorts(),
        only(all.vrrp(), Vrrp::address));
  }

  /** A line for the log about each address that is left out, unless it was there before. */
  public static List<String> notices(AgentConfig before, AgentConfig now) {
    return now.vips().stream()
        .map(Vip::address)
        .filter(address -> !now.ipv4().has(address) && !before.all().has(address))
        .map(
            address ->
                address
                    + " is an IPv6 address, so it gets no check for other holders, adoption,"
                    + " announcement, cover in a switchover, watch on its source address, redirect,"
                    + " stand-in or wake-up of clients. For those, use an IPv4 address")
        .toList();
  }

  private static <T> List<T> only(List<T> all, Function<T, IpAddress> address) {
    return all.stream().filter(one -> address.apply(one).family() == Family.IPV4).toList();
  }
}
