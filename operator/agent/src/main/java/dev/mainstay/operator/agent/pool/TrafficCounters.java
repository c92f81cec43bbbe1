package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.kernel.NftFamily;
import dev.mainstay.operator.agent.pool.Hearing.Traffic;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig.Seat;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Counts the packets of one network before and after the node's firewall. The table of nftables
 * drops nothing, and exists only while a peer is silent.
 */
final class TrafficCounters {
  private static final Pattern COUNTER =
      Pattern.compile("packets (\\d+) bytes \\d+ comment \"([^\"]+)\"");

  private final PoolHost host;
  private final Seat own;
  private final String ip;
  private final String name;
  private List<IpAddress> counted = List.of();
  private Map<String, String> values = Map.of();

  /** {@code risen}: the labels of the counters that have changed. */
  record Reading(Set<String> risen) {
    static final Reading UNKNOWN = new Reading(Set.of("unicast"));

    Traffic traffic() {
      if (risen.contains("passed")) {
        return Traffic.FROM_PEER;
      }
      if (risen.contains("answer")) {
        return Traffic.DROPPED_ANSWER;
      }
      // Without neighbour discovery, a node soon cannot send its handshakes any more.
      if (risen.contains("neighbour") && !risen.contains("neighbour passed")) {
        return risen.contains("global neighbour")
            ? Traffic.DROPPED_ANSWER
            : Traffic.DROPPED_LINK_LOCAL;
      }
      return risen.contains("unicast") ? Traffic.OTHER : Traffic.NONE;
    }

    boolean hasPacketOf(IpAddress peer) {
      return risen.contains(peer.toString());
    }
  }

  TrafficCounters(PoolHost host, Seat own) {
    this.host = host;
    this.own = own;
    this.ip = NftFamily.keyword(own.source().family()).text();
    this.name =
        "mainstay_pool_%d_peers_%s"
            .formatted(host.slot().number(), own.source())
            .replaceAll("[.:]", "_");
  }

  /** Whether the table has been asked for. */
  boolean counts(List<IpAddress> peers) {
    return counted.equals(peers);
  }

  void start(List<IpAddress> peers) {
    counted = peers;
    values = Map.of();
    var _ = host.node().run(List.of("nft", "-f", "-"), table());
  }

  /** What has come in since the last call. Restores the table if a firewall has flushed it. */
  Reading read() {
    Map<String, String> now = new HashMap<>();
    COUNTER
        .matcher(host.node().run("nft", "list", "table", ip, name).text())
        .results()
        .forEach(counter -> now.put(counter.group(2), counter.group(1)));
    if (!now.containsKey("passed")) {
      start(counted);
      return Reading.UNKNOWN;
    }
    Set<String> risen = new HashSet<>(now.keySet());
    risen.removeIf(label -> values.getOrDefault(label, "0").equals(now.get(label)));
    values = now;
    return new Reading(risen);
  }

  void stop() {
    if (!counted.isEmpty()) {
      counted = List.of();
      var _ = host.node().run("nft", "delete", "table", ip, name);
    }
  }

  /** Only prompt answers count: a peer repeats old ones even after it has become deaf itself. */
  private String table() {
    String peers =
        counted.stream()
            .map(IpAddress::toString)
            .collect(Collectors.joining(", ", ip + " saddr { ", " }"));
    return """
        table %1$s %2$s
        delete table %1$s %2$s
        table %1$s %2$s {
            set asking {
                typeof tcp sport; flags dynamic,timeout; timeout 500ms; size 1024;
            }
            chain output {
                type filter hook output priority 0; policy accept;
                tcp dport %4$d tcp flags & syn != 0 add @asking { tcp sport }
            }
            chain prerouting {
                type filter hook prerouting priority -10000; policy accept;
                %3$s tcp sport %4$d tcp dport @asking counter comment "answer"
                %6$s
                iifname "%5$s" meta pkttype host counter comment "unicast"
            }
            chain input {
                type filter hook input priority 10000; policy accept;
                %8$s
                %7$s
                %3$s counter comment "passed"
            }
        }
        """
        .formatted(
            ip,
            name,
            peers,
            host.slot().statusPort(),
            ConfigWord.networkInterface(own.nic()).text(),
            neighbourDiscovery(peers, "neighbour"),
            neighbourDiscovery(peers, "neighbour passed"),
            counted.stream()
                .map(peer -> "%1$s saddr %2$s counter comment \"%2$s\"".formatted(ip, peer))
                .collect(Collectors.joining("\n")));
  }

  /** Like ARP, it does not count as traffic. Type 136 is the answer. */
  private String neighbourDiscovery(String peers, String label) {
    return own.source().family() == Family.IPV4
        ? ""
        : """
        %1$s icmpv6 type 136 counter comment "%2$s"
        %1$s icmpv6 type 136 ip6 daddr != fe80::/10 counter comment "global %2$s"
        icmpv6 type 133-137 accept
        """
            .formatted(peers, label);
  }
}
