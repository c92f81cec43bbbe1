package dev.mainstay.operator.agent.redirect;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.agent.kernel.NftFamily;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.List;

/**
 * Text for nftables. It sends connections to the API servers' port of a virtual IP to the load
 * balancers, which cannot listen on that port themselves.
 *
 * <p>The port changes after all filters, and changes back before them and before connection
 * tracking. So a firewall sees only the port that clients use. NAT cannot do that, because it
 * changes a destination only before the filters.
 *
 * <p>Each family has a table of its own. With one of the family inet, a fault of IPv6 would stop
 * IPv4 too.
 */
public record RedirectTable(PortSlot slot, Family family) {
  /** The flags of an IP packet that must not be fragmented. */
  private static final int DONT_FRAGMENT = 0x4000;

  /** With its family, as commands of nft need it. */
  public String name() {
    return table().text();
  }

  private ConfigWord table() {
    return joined(ip(), word(" "), shortName());
  }

  /** Without its family. */
  ConfigWord shortName() {
    return joined(word("mainstay_"), whole(slot.number()));
  }

  /** Whether the chain is one of this table. */
  public boolean has(NatChain chain) {
    return name().equals(chain.family() + " " + chain.table());
  }

  private ConfigWord ip() {
    return NftFamily.keyword(family);
  }

  /** A connection in the set {@code flows}, as a packet of its client shows it. */
  private ConfigWord flow() {
    return joined(ip(), word(" daddr . "), ip(), word(" saddr . tcp sport"));
  }

  /** The same, as a packet of HAProxy shows it. */
  private ConfigWord replyFlow() {
    return joined(ip(), word(" saddr . "), ip(), word(" daddr . tcp dport"));
  }

  private static ConfigWord remember(ConfigWord flow) {
    return joined(word("update @flows { "), flow, word(" }"));
  }

  /**
   * Makes the table, or replaces its rules. The sets stay, because open connections need them.
   *
   * @param findsSockets whether the kernel has the module nft_socket
   * @param closed whether only the redirect and this node may open a connection to HAProxy's port
   */
  public String create(int clientPort, boolean findsSockets, boolean closed) {
    var file = new ConfigWriter();
    file.line(word("define client_port ="), port(clientPort));
    file.line(word("define haproxy_port ="), port(slot.redirectTarget()));
    file.block(() -> sets(file), word("table"), table());
    file.line(word("flush table"), table());
    file.block(
        () -> {
          claim(file, word("prerouting"));
          claim(file, word("output"));
          opening(file, findsSockets);
          file.block(
              () -> {
                file.line(word("type filter hook input priority 1000; policy accept;"));
                if (closed) {
                  // A redirected SYN still has the clients' port here. Open connections stay.
                  file.line(
                      word("iif != lo tcp dport $haproxy_port"),
                      word("tcp flags & (syn | ack) == syn drop"));
                }
                file.line(
                    word("tcp dport { $client_port, $haproxy_port }"),
                    word("tcp flags & (syn | ack) == syn goto opening"));
                file.line(
                    word("tcp dport $client_port"),
                    flow(),
                    word("@flows"),
                    remember(flow()),
                    word("tcp dport set $haproxy_port"));
                if (family == Family.IPV4) {
                  pathMtu(file, clientPort);
                } else {
                  pathMtuOfIpv6(file, clientPort);
                }
              },
              word("chain input"));
          file.block(
              () -> {
                file.line(word("type filter hook output priority -350; policy accept;"));
                file.line(
                    word("tcp sport $haproxy_port"),
                    replyFlow(),
                    word("@flows"),
                    remember(replyFlow()),
                    word("tcp sport set $client_port"));
              },
              word("chain reply"));
        },
        word("table"),
        table());
    return file.text();
  }

  private void sets(ConfigWriter file) {
    ConfigWord address = NftFamily.addressType(family);
    // A set with other flags would have to be made anew, and open connections need this one.
    file.block(
        () -> {
          file.line(word("type"), address, word(". inet_service"));
          file.line(word("flags timeout"));
        },
        word("set redirected"));
    // A connection mark would need no set, but pod networks use its bits, and a reply changes
    // before it is tracked. The kernel probes a client that reads nothing only every two minutes.
    // Its probes refresh the entry too, or one lost answer would end the connection.
    file.block(
        () -> {
          file.line(word("type"), address, word("."), address, word(". inet_service"));
          file.line(word("flags dynamic, timeout; size 262144; timeout 3m; gc-interval 10s"));
        },
        word("set flows"));
  }

  /**
   * Translates the port to itself. The kernel translates a connection only once, so later rules,
   * such as those of iptables at priority -100, cannot send it elsewhere. On other nodes than the
   * holder, the packets are for somebody else.
   */
  private void claim(ConfigWriter file, ConfigWord hook) {
    file.block(
        () -> {
          file.line(word("type nat hook"), hook, word("priority -110; policy accept;"));
          file.line(
              ip(),
              word("daddr . tcp dport @redirected fib daddr type local dnat to :$client_port"));
        },
        word("chain"),
        hook);
  }

  /**
   * Decides at the SYN. Without a listening HAProxy, or with a full set, the API server answers.
   * "socket transparent 0" matches every ordinary socket, also one in TIME_WAIT.
   */
  private void opening(ConfigWriter file, boolean findsSockets) {
    file.block(
        () -> {
          file.line(
              word("tcp dport set $haproxy_port"),
              findsSockets ? word("socket transparent 0") : word(""),
              remember(flow()),
              word("accept"));
          file.line(word("tcp dport set $client_port"));
        },
        word("chain to_haproxy"));
    file.block(
        () -> {
          file.line(ip(), word("daddr . tcp dport @redirected jump to_haproxy"));
          file.line(word("delete @flows {"), flow(), word("}"));
        },
        word("chain opening"));
  }

  /**
   * A router that cannot forward a large reply quotes its headers in an ICMP message. The kernel
   * finds HAProxy's socket only if the quoted source port, at bit 224, changes too. nftables does
   * not correct the checksum for that, so the quoted flags, at bit 112, change by the opposite
   * amount. Nobody reads those.
   */
  private void pathMtu(ConfigWriter file, int clientPort) {
    int flags = Math.floorMod(DONT_FRAGMENT + clientPort - slot.redirectTarget(), 0xffff);
    file.line(
        word("icmp type destination-unreachable @th,224,16 $client_port @th,112,16"),
        whole(DONT_FRAGMENT),
        word("ct reply ip saddr . ct reply ip daddr . ct reply proto-dst @flows"),
        word("@th,224,16 set $haproxy_port @th,112,16 set"),
        whole(flags));
  }

  /**
   * The same for ICMPv6, where the quoted source port is at bit 384. IPv6 has no such flags, so the
   * quoted urgent pointer of TCP, at bit 528, makes up for the change.
   */
  private void pathMtuOfIpv6(ConfigWriter file, int clientPort) {
    file.line(
        word("icmpv6 type packet-too-big @th,384,16 $client_port @th,528,16 0"),
        word("ct reply ip6 saddr . ct reply ip6 daddr . ct reply proto-dst @flows"),
        word("@th,384,16 set $haproxy_port @th,528,16 set"),
        whole(Math.floorMod(clientPort - slot.redirectTarget(), 0xffff)));
  }

  /** One line that replaces the entries. A line is one transaction: no packet sees an empty set. */
  public String fill(List<Vip> vips, int clientPort) {
    var file = new ConfigWriter();
    for (Vip vip : vips) {
      ConfigWord entry =
          joined(
              word("redirected { "),
              address(vip.address()),
              word(" . "),
              port(clientPort),
              word(" };"));
      file.line(word("add element"), table(), entry);
    }
    return vips.isEmpty() ? flush() : (flush() + "; " + file.text().replace('\n', ' ')).strip();
  }

  /** Removes all entries. The API server of this node then answers new connections. */
  public String flush() {
    return "flush set " + name() + " redirected";
  }

  public String delete() {
    return "delete table " + name();
  }

  /** Fails if somebody has removed the table. It is no transaction. */
  public String check() {
    return "list set " + name() + " redirected";
  }
}
