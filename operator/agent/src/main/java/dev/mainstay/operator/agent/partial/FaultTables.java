package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.agent.kernel.NftFamily;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Texts for nftables that a node needs only during a fault. Each replaces its tables, or removes
 * them if there are no addresses. Sets use {@code typeof}: the nft of Debian 12 crashes when it
 * lists a set that ours has declared with {@code type}.
 */
record FaultTables(PortSlot slot) {
  ConfigWord heardTable() {
    return joined(word("mainstay_"), whole(slot.number()), word("_heard"));
  }

  ConfigWord mutedTable() {
    return joined(word("mainstay_"), whole(slot.number()), word("_muted"));
  }

  /** Notes from which of these peers a packet has just passed the firewall. */
  String heard(Family family, Collection<IpAddress> peers) {
    ConfigWord ip = NftFamily.keyword(family);
    return table(
        ip,
        heardTable(),
        !peers.isEmpty(),
        file -> {
          file.line(
              word("set heard { typeof"),
              ip,
              word("saddr; flags dynamic, timeout; size 64; timeout 3s; }"));
          file.block(
              () -> {
                file.line(word("type filter hook input priority 300; policy accept;"));
                peers.forEach(
                    peer ->
                        file.line(
                            ip,
                            word("saddr"),
                            address(peer),
                            word("update @heard {"),
                            ip,
                            word("saddr }")));
              },
              word("chain input"));
        });
  }

  /** A command that fails unless the peer was heard. */
  String wasHeard(IpAddress peer) {
    var file = new ConfigWriter();
    file.line(
        word("get element"),
        NftFamily.keyword(peer.family()),
        heardTable(),
        word("heard {"),
        address(peer),
        word("}"));
    return file.text().strip();
  }

  /**
   * Keeps the kernel from drawing clients to this node, for ten seconds. It answers for no yielded
   * address. And when it asks for an old client, it names its own address as the sender: the client
   * would learn a virtual IP from the question.
   *
   * @param muted this node's own address by virtual IP
   */
  String muted(Family family, Map<IpAddress, IpAddress> muted, Set<IpAddress> yielded) {
    boolean arp = family == Family.IPV4;
    ConfigWord sender = arp ? word("arp saddr ip") : word("ip6 saddr");
    ConfigWord request =
        arp ? word("arp operation request") : word("icmpv6 type nd-neighbor-solicit");
    ConfigWord reply = arp ? word("arp operation reply") : word("icmpv6 type nd-neighbor-advert");
    return table(
        arp ? word("arp") : word("ip6"),
        mutedTable(),
        !muted.isEmpty(),
        file -> {
          file.block(
              () -> {
                file.line(
                    word("typeof"),
                    sender,
                    word("; flags timeout; timeout"),
                    ConfigWord.seconds(RunFolder.MUTE_SECONDS));
                file.block(
                    () -> muted.keySet().forEach(ip -> file.line(address(ip), word(","))),
                    word("elements ="));
              },
              word("set muted"));
          file.block(
              () -> {
                file.line(word("type filter hook output priority 0; policy accept;"));
                file.line(sender, word("!= @muted accept"));
                muted.forEach(
                    (ip, source) -> {
                      file.line(request, sender, address(ip), sender, word("set"), address(source));
                      if (yielded.contains(ip)) {
                        file.line(reply, sender, address(ip), word("drop"));
                      }
                    });
              },
              word("chain output"));
        });
  }

  private static String table(
      ConfigWord family, ConfigWord name, boolean needed, Consumer<ConfigWriter> body) {
    var file = new ConfigWriter();
    file.line(word("table"), family, name);
    file.line(word("delete table"), family, name);
    if (needed) {
      file.block(() -> body.accept(file), word("table"), family, name);
    }
    return file.text();
  }
}
