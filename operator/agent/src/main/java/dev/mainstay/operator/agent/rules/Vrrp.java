package dev.mainstay.operator.agent.rules;

import java.util.List;

/**
 * One VRRP instance of keepalived.conf.
 *
 * @param address virtual IP, without prefix length
 * @param nic interface over which the nodes exchange VRRP
 * @param source this node's own address on that interface
 * @param peers source addresses of the other nodes; empty on a single node
 */
public record Vrrp(
    String address,
    String nic,
    String source,
    int routerId,
    int priority,
    int intervalMillis,
    List<String> peers) {
  /** Priority of the node that should have the address. */
  public static final int TOP_PRIORITY = 254;

  public Vrrp {
    peers = List.copyOf(peers);
  }

  public boolean ipv4() {
    return source.indexOf(':') < 0;
  }
}
