package dev.mainstay.operator.protocol.config;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.centis;
import static dev.mainstay.operator.protocol.config.ConfigWord.host;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.label;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.networkInterface;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.tenths;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.NodeConfig.Head;
import dev.mainstay.operator.protocol.config.NodeConfig.Keep;
import dev.mainstay.operator.protocol.config.NodeConfig.Peers;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.stream.Stream;

/**
 * Writes a {@link NodeConfig} for keepalived 2.3. Each VRRP instance has the name of its virtual
 * IP. {@code keepalived-entrypoint.sh} and {@code lifetime.c} match some of the lines exactly.
 */
final class NodeConfigWriter {
  private final ConfigWriter file = new ConfigWriter();
  private final NodeConfig config;

  private NodeConfigWriter(NodeConfig config) {
    this.config = config;
  }

  static String write(NodeConfig config) {
    config.vrrp().forEach(NodeConfigWriter::refuseWrongValues);
    var writer = new NodeConfigWriter(config);
    writer.head(config.head());
    config.vips().forEach(writer::vip);
    if (config.runsVrrp()) {
      writer.global();
      writer.check();
      writer.sources();
      config.vrrp().forEach(writer::instance);
    }
    return writer.file.text();
  }

  private static void refuseWrongValues(Vrrp vrrp) {
    Family family = vrrp.address().family();
    require(vrrp.routerId() >= 1 && vrrp.routerId() <= 255, "router id " + vrrp.routerId());
    require(
        vrrp.priority() >= 1 && vrrp.priority() <= Vrrp.TOP_PRIORITY,
        "priority " + vrrp.priority());
    require(vrrp.source().family() == family, "source of another address family");
    require(
        vrrp.peers().stream().allMatch(p -> p.family() == family),
        "peer of another address family");
    require(!vrrp.peers().contains(vrrp.source()), vrrp.source() + " is its own peer");
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  private void head(Head head) {
    file.line(
        word("# mainstay"),
        joined(word("endpoint="), name(head.endpoint())),
        joined(word("node="), name(head.node())),
        joined(word("generation="), whole(head.generation())));
    config
        .awaitedPort()
        .ifPresent(p -> file.line(joined(word("# mainstay await port="), whole(p))));
    file.line(joined(word("# mainstay takeover seconds="), tenths(head.takeoverMillis())));
    head.ports()
        .redirected()
        .ifPresent(p -> file.line(joined(word("# mainstay redirect port="), port(p))));
    file.line(
        joined(word("# mainstay clients port="), port(head.ports().client())),
        joined(word("api-port="), port(head.ports().api())));
    if (head.lifetimeSeconds() == Head.FOREVER) {
      file.line(word("# mainstay lifetime forever"));
    } else if (head.lifetimeSeconds() > 0) {
      file.line(joined(word("# mainstay lifetime seconds="), whole(head.lifetimeSeconds())));
    }
  }

  private void vip(Vip vip) {
    ConfigWord address = joined(word("address="), host(vip.address()));
    ConfigWord nic = joined(word("interface="), networkInterface(vip.nic()));
    ConfigWord network =
        vip.network().isEmpty()
            ? word("")
            : joined(word("network="), whole(vip.network().getAsInt()));
    file.line(word("# mainstay instance"), address, nic, network);
    if (config.takes().contains(vip)) {
      file.line(word("# mainstay take"), address, nic, network);
    }
    for (Peers peers : config.peers()) {
      if (peers.address().equals(vip.address())) {
        ConfigWord others = list(word(","), peers.others().stream().map(ConfigWord::address));
        file.line(
            word("# mainstay peers"),
            address,
            source(peers.source()),
            joined(word("others="), others));
      }
    }
    for (Keep keep : config.keeps()) {
      if (keep.address().equals(vip.address())) {
        file.line(word("# mainstay keep"), address, nic, source(keep.source()));
      }
    }
  }

  private static ConfigWord source(IpAddress source) {
    return joined(word("source="), address(source));
  }

  private void global() {
    file.block(
        () -> {
          file.line(word("router_id"), name(config.head().node()));
          file.line(word("enable_script_security"));
          // Another user would need the capability SETUID. Without it keepalived cannot execute the
          // check, and treats it as successful.
          file.line(word("script_user root"));
          file.line(word("max_auto_priority -1"));
          // This only makes keepalived log that it was delayed, which can explain an unexpected
          // move. Its real-time priority comes from the entrypoint. It accepts up to ten seconds.
          int lateMillis = Math.min(2 * config.vrrp().getFirst().intervalMillis(), 10_000);
          file.line(word("min_auto_priority_delay"), whole(lateMillis * 1000L));
          // Otherwise keepalived ends if the interface of any one address does not exist.
          file.line(word("dynamic_interfaces"));
          file.line(word("vrrp_version 3"));
          file.line(word("vrrp_garp_master_delay 1"));
          file.line(word("vrrp_garp_master_repeat 3"));
          // A switch that missed the first announcements learns the port within a minute.
          file.line(word("vrrp_garp_master_refresh 60"));
          file.line(word("vrrp_garp_master_refresh_repeat 1"));
          // After a network was split, two nodes hold the address. The one with the lower priority
          // gives it up and sends a last advertisement. The other one announces the address again
          // only when it receives that. Otherwise the switches may keep sending to the wrong node.
          file.line(word("vrrp_higher_prio_send_advert true"));
          file.line(word("vrrp_garp_lower_prio_repeat 1"));
          // Otherwise a holder delays its next advertisement whenever a packet with its router id
          // arrives, even one that it drops. Somebody who sends such packets fast enough could
          // silence it.
          file.line(word("vrrp_lower_prio_no_advert true"));
          file.line(word("vrrp_notify_fifo /run/mainstay/notify.fifo"));
        },
        word("global_defs"));
  }

  private void check() {
    ConfigWord ports = list(word(" "), config.healthPorts().stream().map(ConfigWord::port));
    // The agent creates this file while the node's API server may answer without a load balancer.
    ConfigWord arguments =
        config.head().ports().redirected().isPresent()
            ? joined(ports, word(" /run/mainstay/stand-in"))
            : ports;
    file.block(
        () -> {
          file.line(word("script \"/usr/local/bin/mainstay-check"), joined(arguments, word("\"")));
          // One run lasts five seconds, and ends at once when something has changed. On a busy
          // node, a silent load balancer makes it last up to four seconds longer.
          file.line(word("interval 1"));
          file.line(word("timeout 11"));
          file.line(word("fall 1"));
          file.line(word("rise 1"));
          file.line(word("init_fail"));
        },
        word("vrrp_script check_load_balancer"));
  }

  /**
   * A backup that loses its own address receives no advertisements any more, and would take the
   * virtual IP. The agent then writes a 1 into this file at once, which puts keepalived into the
   * state FAULT.
   */
  private void sources() {
    config.vrrp().stream()
        .filter(NodeConfigWriter::tracksSource)
        .map(Vrrp::source)
        .distinct()
        .forEach(
            source ->
                file.block(
                    () -> {
                      file.line(
                          joined(
                              word("file \"/run/mainstay/source-"), address(source), word("\"")));
                      file.line(word("weight 0"));
                    },
                    word("track_file"),
                    trackFile(source)));
  }

  /** A single node keeps its virtual IP in any case, because no other node could serve it. */
  private static boolean tracksSource(Vrrp vrrp) {
    return !vrrp.peers().isEmpty() && vrrp.source().family() == Family.IPV4;
  }

  private static ConfigWord trackFile(IpAddress source) {
    return joined(word("source_"), address(source));
  }

  private void instance(Vrrp vrrp) {
    file.block(
        () -> {
          file.line(word("state BACKUP"));
          vrrp.preemptDelaySeconds()
              .ifPresentOrElse(
                  delay -> file.line(word("preempt_delay"), whole(delay)),
                  () -> file.line(word("nopreempt")));
          file.line(word("interface"), networkInterface(vrrp.nic()));
          file.line(word("virtual_router_id"), whole(vrrp.routerId()));
          file.line(word("priority"), whole(vrrp.priority()));
          file.line(word("advert_int"), centis(vrrp.intervalMillis()));
          file.line(word("unicast_src_ip"), address(vrrp.source()));
          file.line(word("check_unicast_src"));
          peers(vrrp);
          file.block(
              () ->
                  file.line(
                      host(vrrp.address()),
                      word("dev"),
                      networkInterface(vrrp.nic()),
                      label(vrrp.label())),
              word("virtual_ipaddress"));
          file.block(() -> file.line(word("check_load_balancer")), word("track_script"));
          if (tracksSource(vrrp)) {
            file.block(() -> file.line(trackFile(vrrp.source())), word("track_file"));
          }
        },
        word("vrrp_instance"),
        address(vrrp.address()));
  }

  private void peers(Vrrp vrrp) {
    if (vrrp.peers().isEmpty()) {
      // Without a peer keepalived uses multicast. When a second node joined, it would create a new
      // instance and drop the address. The loopback address is a peer that never answers.
      file.block(() -> file.line(loopback(vrrp), word("min_ttl 255")), word("unicast_peer"));
      return;
    }
    file.line(word("unicast_fault_no_peer"));
    // Each peer needs a line of its own. keepalived silently ignores the others on a line, and then
    // two nodes hold the address.
    file.block(
        () -> vrrp.peers().forEach(peer -> file.line(address(peer), word("min_ttl 255"))),
        word("unicast_peer"));
  }

  private static ConfigWord loopback(Vrrp vrrp) {
    return vrrp.source().family() == Family.IPV4 ? word("127.0.0.1") : word("::1");
  }

  private static ConfigWord list(ConfigWord separator, Stream<ConfigWord> words) {
    return joined(
        words.flatMap(word -> Stream.of(separator, word)).skip(1).toArray(ConfigWord[]::new));
  }
}
