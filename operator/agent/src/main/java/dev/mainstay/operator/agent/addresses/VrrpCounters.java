package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.agent.kernel.NftFamily;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Text for nftables that counts the VRRP advertisements of the other nodes. Java cannot open a raw
 * socket. The rule comes after those of a firewall, so it counts what keepalived would receive.
 *
 * @param owner beginning of the table's name
 * @param instances all of that family
 */
public record VrrpCounters(ConfigWord owner, Family family, List<Vrrp> instances) {
  private static final Pattern HEARD = Pattern.compile("packets [1-9]");

  /** For an endpoint. */
  public VrrpCounters(PortSlot slot, Family family, List<Vrrp> instances) {
    this(joined(word("mainstay_"), whole(slot.number())), family, instances);
  }

  /** For a pool. */
  public VrrpCounters(PoolSlot slot, Family family, List<Vrrp> instances) {
    this(joined(word("mainstay_pool_"), whole(slot.number())), family, instances);
  }

  public String name() {
    return table().text();
  }

  /** As nft names the family of the table. */
  public ConfigWord tableFamily() {
    return NftFamily.keyword(family);
  }

  private ConfigWord table() {
    return joined(owner, word("_vrrp"));
  }

  public String create() {
    var file = new ConfigWriter();
    file.line(word("table"), tableFamily(), table());
    file.line(word("delete table"), tableFamily(), table());
    file.block(
        () -> {
          file.block(() -> {}, word("counter heard"));
          file.block(
              () -> {
                file.line(word("type filter hook input priority 300; policy accept;"));
                instances.forEach(vrrp -> count(file, vrrp));
              },
              word("chain input"));
        },
        word("table"),
        tableFamily(),
        table());
    return file.text();
  }

  /**
   * The second byte of an advertisement is the router id; the first one ends with its type, 1.
   * After "meta l4proto", nft 1.1.3 would crash whenever it lists such a rule.
   */
  private void count(ConfigWriter file, Vrrp vrrp) {
    for (IpAddress peer : vrrp.peers()) {
      file.line(
          family == Family.IPV4
              ? word("ip protocol 112 ip saddr")
              : word("ip6 nexthdr 112 ip6 hoplimit 255 ip6 saddr"),
          address(peer),
          word("@th,4,4 1 @th,8,8"),
          whole(vrrp.routerId()),
          word("counter name heard"));
    }
  }

  /** {@code listing}: output of {@code nft list table}. */
  public static boolean heard(String listing) {
    return HEARD.matcher(listing).find();
  }
}
