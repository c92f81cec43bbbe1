package dev.mainstay.operator.agent.redirect;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.List;

/**
 * Text for nftables. It sends connections to the API servers' port of a virtual IP to the load
 * balancers, which cannot listen on that port themselves.
 *
 * <p>The port changes after all filters, and changes back before them and before connection
 * tracking. So a firewall sees only the port that clients use. NAT cannot do that, because it
 * changes a destination only before the filters.
 */
public record RedirectTable(PortSlot slot) {
  /** A connection in the set {@code flows}, as a packet of its client shows it. */
  private static final ConfigWord FLOW = word("ip daddr . ip saddr . tcp sport");

  private static final ConfigWord REMEMBER = joined(word("update @flows { "), FLOW, word(" }"));

  /** The flags of an IP packet that must not be fragmented. */
  private static final int DONT_FRAGMENT = 0x4000;

  public String name() {
    return "mainstay_" + slot.number();
  }

  private ConfigWord table() {
    return joined(word("mainstay_"), whole(slot.number()));
  }

  /**
   * Makes the table, or replaces its rules. The sets stay, because open connections need them.
   *
   * @param findsSockets whether the kernel has the module nft_socket
   */
  public String create(int clientPort, boolean findsSockets) {
    var file = new ConfigWriter();
    file.line(word("define client_port ="), port(clientPort));
    file.line(word("define haproxy_port ="), port(slot.redirectTarget()));
    file.block(() -> sets(file), word("table ip"), table());
    file.line(word("flush table ip"), table());
    file.block(
        () -> {
          claim(file, word("prerouting"));
          claim(file, word("output"));
          opening(file, findsSockets);
          file.block(
              () -> {
                file.line(word("type filter hook input priority 1000; policy accept;"));
                file.line(
                    word("tcp dport { $client_port, $haproxy_port }"),
                    word("tcp flags & (syn | ack) == syn goto opening"));
                file.line(
                    word("tcp dport $client_port"),
                    FLOW,
                    word("@flows"),
                    REMEMBER,
                    word("tcp dport set $haproxy_port"));
                pathMtu(file, clientPort);
              },
              word("chain input"));
          file.block(
              () -> {
                file.line(word("type filter hook output priority -350; policy accept;"));
                file.line(
                    word("tcp sport $haproxy_port ip saddr . ip daddr . tcp dport @flows"),
                    word("tcp sport set $client_port"));
              },
              word("chain reply"));
        },
        word("table ip"),
        table());
    return file.text();
  }

  private static void sets(ConfigWriter file) {
    // Agents of earlier releases share this set, and their entries have a timeout.
    file.block(
        () -> {
          file.line(word("type ipv4_addr . inet_service"));
          file.line(word("flags timeout"));
        },
        word("set redirected"));
    // A connection mark would need no set, but pod networks use its bits, and a reply changes
    // before it is tracked. HAProxy ends a connection whose client is silent for a minute.
    file.block(
        () -> {
          file.line(word("type ipv4_addr . ipv4_addr . inet_service"));
          file.line(word("flags dynamic, timeout; size 262144; timeout 3m; gc-interval 10s"));
        },
        word("set flows"));
  }

  /**
   * Translates the port to itself. The kernel translates a connection only once, so later rules,
   * such as those of iptables at priority -100, cannot send it elsewhere. On other nodes than the
   * holder, the packets are for somebody else.
   */
  private static void claim(ConfigWriter file, ConfigWord hook) {
    file.block(
        () -> {
          file.line(word("type nat hook"), hook, word("priority -110; policy accept;"));
          file.line(
              word("ip daddr . tcp dport @redirected fib daddr type local dnat to :$client_port"));
        },
        word("chain"),
        hook);
  }

  /**
   * Decides at the SYN. Without a listening HAProxy, or with a full set, the API server answers.
   * "socket transparent 0" matches every ordinary socket, also one in TIME_WAIT.
   */
  private static void opening(ConfigWriter file, boolean findsSockets) {
    file.block(
        () -> {
          file.line(
              word("tcp dport set $haproxy_port"),
              findsSockets ? word("socket transparent 0") : word(""),
              REMEMBER,
              word("accept"));
          file.line(word("tcp dport set $client_port"));
        },
        word("chain to_haproxy"));
    file.block(
        () -> {
          file.line(word("ip daddr . tcp dport @redirected jump to_haproxy"));
          file.line(word("delete @flows {"), FLOW, word("}"));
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
      file.line(word("add element ip"), table(), entry);
    }
    return (flush() + "; " + file.text().replace('\n', ' ')).strip();
  }

  /** Removes all entries. The API server of this node then answers new connections. */
  public String flush() {
    return "flush set ip " + name() + " redirected";
  }

  /** Fails if somebody has removed the table. It is no transaction. */
  public String check() {
    return "list set ip " + name() + " redirected";
  }
}
