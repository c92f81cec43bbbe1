package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.agent.kernel.NftFamily;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.util.List;

/** The text for nftables behind {@link TrafficCounters}. Each counter's comment is its label. */
record CounterTable(PoolSlot slot, IpAddress source, String nic) {
  ConfigWord family() {
    return NftFamily.keyword(source.family());
  }

  ConfigWord name() {
    return ConfigWord.name(
        "mainstay_pool_%d_peers_%s".formatted(slot.number(), source).replaceAll("[.:]", "_"));
  }

  /** Only prompt answers count: a peer repeats old ones even after it has become deaf itself. */
  String text(List<IpAddress> peers) {
    ConfigWord[] each =
        peers.stream().map(peer -> joined(address(peer), word(", "))).toArray(ConfigWord[]::new);
    ConfigWord fromPeer = joined(family(), word(" saddr { "), joined(each), word("}"));
    ConfigWord port = ConfigWord.port(slot.statusPort());
    var file = new ConfigWriter();
    file.line(word("table"), family(), name());
    file.line(word("delete table"), family(), name());
    file.block(
        () -> {
          file.block(
              () ->
                  file.line(
                      word("typeof tcp sport; flags dynamic,timeout; timeout 500ms; size 1024;")),
              word("set asking"));
          file.block(() -> output(file, port), word("chain output"));
          file.block(() -> beforeFirewall(file, fromPeer, port), word("chain prerouting"));
          file.block(() -> afterFirewall(file, fromPeer, peers), word("chain input"));
        },
        word("table"),
        family(),
        name());
    return file.text();
  }

  private static void output(ConfigWriter file, ConfigWord port) {
    file.line(word("type filter hook output priority 0; policy accept;"));
    file.line(word("tcp dport"), port, word("tcp flags & syn != 0 add @asking { tcp sport }"));
  }

  private void beforeFirewall(ConfigWriter file, ConfigWord fromPeer, ConfigWord port) {
    file.line(word("type filter hook prerouting priority -10000; policy accept;"));
    file.line(
        fromPeer, word("tcp sport"), port, word("tcp dport @asking"), counter(word("answer")));
    neighbourDiscovery(file, fromPeer, word("neighbour"));
    file.line(
        joined(word("iifname \""), ConfigWord.networkInterface(nic), word("\" meta pkttype host")),
        counter(word("unicast")));
  }

  private void afterFirewall(ConfigWriter file, ConfigWord fromPeer, List<IpAddress> peers) {
    file.line(word("type filter hook input priority 10000; policy accept;"));
    peers.forEach(
        peer -> file.line(family(), word("saddr"), address(peer), counter(address(peer))));
    neighbourDiscovery(file, fromPeer, word("neighbour passed"));
    file.line(fromPeer, counter(word("passed")));
  }

  /** Like ARP, it does not count as traffic. Type 136 is the answer. */
  private void neighbourDiscovery(ConfigWriter file, ConfigWord fromPeer, ConfigWord label) {
    if (source.family() == Family.IPV6) {
      file.line(fromPeer, word("icmpv6 type 136"), counter(label));
      file.line(
          fromPeer,
          word("icmpv6 type 136 ip6 daddr != fe80::/10"),
          counter(joined(word("global "), label)));
      file.line(word("icmpv6 type 133-137 accept"));
    }
  }

  private static ConfigWord counter(ConfigWord label) {
    return joined(word("counter comment \""), label, word("\""));
  }
}
