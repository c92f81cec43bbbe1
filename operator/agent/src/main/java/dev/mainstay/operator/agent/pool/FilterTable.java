package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.kernel.NftFamily;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The table of nftables that lets only the ports of Services answer on a pool's addresses of one
 * family. A table of the family inet would need IPv6 in the kernel.
 */
record FilterTable(PoolSlot slot, Family family) {
  /** Number of rules in the table. */
  static final int RULES = 8;

  /** The kernel lists the rules of only the first table with a name, so the names differ. */
  String name() {
    return "mainstay_pool_" + slot.number() + (family == Family.IPV4 ? "" : "_ipv6");
  }

  private String ip() {
    return NftFamily.keyword(family).text();
  }

  /** One transaction that replaces the table. Without addresses it only deletes it. */
  String replace(Map<IpAddress, List<ServicePort>> open) {
    String delete = "table %1$s %2$s\ndelete table %1$s %2$s\n".formatted(ip(), name());
    if (open.isEmpty()) {
      return delete;
    }
    List<String> addresses = new ArrayList<>();
    List<String> ports = new ArrayList<>();
    for (var entry : new TreeMap<>(open).entrySet()) {
      addresses.add(entry.getKey().toString());
      for (ServicePort port : new TreeSet<>(entry.getValue())) {
        ports.add(entry.getKey() + " . " + protocol(port) + " . " + port.number());
      }
    }
    return delete + table(addresses, ports);
  }

  /**
   * prerouting runs after connection tracking (-200) and before kube-proxy changes the destination
   * (-100), so it also covers node ports. input runs after kube-proxy has rejected the clients of a
   * Service without pods (0). What still has the address there would reach a program of the node.
   * Replies pass, because the holder's own connections to the address also come from it. ICMP
   * passes too: IPv6 needs it to find neighbours and the size of packets.
   *
   * <p>A transparent proxy gets its packets through input too. TPROXY has given them a socket by
   * then, and "meta skuid" matches only such packets; no user has the id 4294967295. The kernel
   * looks for an ordinary listener only after input. A socket that is not yet accepted or already
   * closed has no user, so the later segments of a connection need a rule of their own. "socket
   * transparent" would need the module nft_socket, and open the node's own transparent listeners.
   *
   * <p>A set with a single "type", written by nft 1.1.3, crashes nft 1.0.6 when it lists it.
   */
  private String table(List<String> addresses, List<String> ports) {
    String type = NftFamily.addressType(family).text();
    int icmp = family == Family.IPV4 ? 1 : 58;
    return """
      table %1$s %2$s {
          set addresses {
              typeof %1$s daddr;%4$s
          }
          set ports {
              type %3$s . inet_proto . inet_service;%5$s
          }
          chain prerouting {
              type filter hook prerouting priority -120; policy accept;
              %1$s daddr != @addresses accept
              ct state established,related accept
              %1$s daddr . meta l4proto . th dport @ports accept
              meta l4proto != %6$s drop
          }
          chain input {
              type filter hook input priority 20; policy accept;
              ct direction reply accept
              %1$s daddr . meta l4proto . th dport @ports meta skuid != 4294967295 accept
              %1$s daddr . meta l4proto . th dport @ports ct state established,untracked tcp flags & syn == 0 accept
              %1$s daddr @addresses meta l4proto != %6$s drop
          }
      }
      """
        .formatted(ip(), name(), type, elements(addresses), elements(ports), icmp);
  }

  /** By number, because the image has no /etc/protocols. */
  private static int protocol(ServicePort port) {
    return switch (port.protocol()) {
      case TCP -> 6;
      case UDP -> 17;
      case SCTP -> 132;
    };
  }

  private static String elements(List<String> all) {
    return all.isEmpty() ? "" : " elements = { " + String.join(", ", all) + " }";
  }
}
