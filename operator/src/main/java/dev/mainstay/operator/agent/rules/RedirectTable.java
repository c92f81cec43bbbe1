package dev.mainstay.operator.agent.rules;

import static dev.mainstay.operator.endpoint.dataplane.Token.address;
import static dev.mainstay.operator.endpoint.dataplane.Token.joined;
import static dev.mainstay.operator.endpoint.dataplane.Token.port;
import static dev.mainstay.operator.endpoint.dataplane.Token.whole;
import static dev.mainstay.operator.endpoint.dataplane.Token.word;

import dev.mainstay.operator.endpoint.dataplane.ConfigWriter;
import dev.mainstay.operator.endpoint.dataplane.Token;
import dev.mainstay.operator.endpoint.plan.PortSlot;
import java.net.InetAddress;
import java.util.List;

/**
 * Text for nftables. It sends connections to the API servers' port of a virtual IP to the load
 * balancers, which cannot listen on that port themselves.
 */
public record RedirectTable(PortSlot slot) {
  public String name() {
    return "mainstay_" + slot.number();
  }

  private Token table() {
    return joined(word("mainstay_"), whole(slot.number()));
  }

  /** Makes the table anew, without entries. */
  public String create() {
    var file = new ConfigWriter();
    file.line(word("table ip"), table());
    file.line(word("delete table ip"), table());
    file.block(
        () -> {
          file.block(
              () -> {
                file.line(word("type ipv4_addr . inet_service"));
                file.line(word("flags timeout"));
              },
              word("set redirected"));
          // These chains come before those of kube-proxy, which have the priority -100.
          file.block(
              () -> {
                file.line(word("type nat hook prerouting priority -110; policy accept;"));
                rule(file);
              },
              word("chain prerouting"));
          file.block(
              () -> {
                file.line(word("type nat hook output priority -110; policy accept;"));
                rule(file);
              },
              word("chain output"));
        },
        word("table ip"),
        table());
    return file.text();
  }

  /**
   * Changes only the port. "redirect" would drop packets from interfaces without an IPv4 address,
   * which some pod networks have. The rule matches only on the node that has the address, because
   * on other nodes the packets are for somebody else.
   */
  private void rule(ConfigWriter file) {
    file.line(
        word("ip daddr . tcp dport @redirected fib daddr type local dnat to"),
        joined(word(":"), port(slot.redirectTarget())));
  }

  /**
   * One line that renews the entries. They end at most four seconds after the agent has stopped.
   * Adding an entry that exists does not renew it, so the set is emptied first. A line is one
   * transaction: no packet sees the empty set.
   */
  public String renew(List<Vip> vips, int clientPort) {
    var file = new ConfigWriter();
    for (Vip vip : vips) {
      if (vip.ipv4()) {
        Token entry =
            joined(
                word("redirected { "),
                address(InetAddress.ofLiteral(vip.address())),
                word(" . "),
                port(clientPort),
                word(" timeout 4s };"));
        file.line(word("add element ip"), table(), entry);
      }
    }
    return (flush() + "; " + file.text().replace('\n', ' ')).strip();
  }

  /** Removes all entries. The API server of this node then answers. */
  public String flush() {
    return "flush set ip " + name() + " redirected";
  }
}
