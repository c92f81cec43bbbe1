package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.pool.Hearing.Traffic;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Counts the packets of one network before and after the node's firewall. The table of nftables
 * drops nothing, and exists only while a peer is silent.
 */
final class TrafficCounters {
  private static final Pattern COUNTER =
      Pattern.compile("packets (\\d+) bytes \\d+ comment \"([^\"]+)\"");

  private final PoolHost host;
  private final CounterTable table;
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

  TrafficCounters(PoolHost host, PoolMember own) {
    this.host = host;
    this.table = new CounterTable(host.slot(), own.source(), own.nic());
    this.ip = table.family().text();
    this.name = table.name().text();
  }

  /** Whether the table has been asked for. */
  boolean counts(List<IpAddress> peers) {
    return counted.equals(peers);
  }

  void start(List<IpAddress> peers) {
    counted = peers;
    values = Map.of();
    var _ = host.node().run(List.of("nft", "-f", "-"), table.text(peers));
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
}
