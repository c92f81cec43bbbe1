package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** The table of nftables that lets only the ports of Services answer on a pool's addresses. */
record FilterTable(PoolSlot slot) {
  /** Number of rules in the table. */
  static final int RULES = 6;

  String name() {
    return "mainstay_pool_" + slot.number();
  }

  /** One transaction that replaces the table. Without addresses it only deletes it. */
  String replace(Map<IpAddress, List<ServicePort>> open) {
    String delete = "table ip %1$s\ndelete table ip %1$s\n".formatted(name());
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
   * Replies pass, because the holder's own connections to the address also come from it.
   */
  private String table(List<String> addresses, List<String> ports) {
    return """
      table ip %s {
          set addresses {
              type ipv4_addr;%s
          }
          set ports {
              type ipv4_addr . inet_proto . inet_service;%s
          }
          chain prerouting {
              type filter hook prerouting priority -120; policy accept;
              ip daddr != @addresses accept
              ct state established,related accept
              ip daddr . meta l4proto . th dport @ports accept
              meta l4proto != 1 drop
          }
          chain input {
              type filter hook input priority 20; policy accept;
              ct direction reply accept
              ip daddr @addresses meta l4proto != 1 drop
          }
      }
      """
        .formatted(name(), elements(addresses), elements(ports));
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
