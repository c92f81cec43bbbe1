package dev.mainstay.operator.protocol.config;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.host;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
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
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    var writer = new NodeConfigWriter(config);
    writer.head(config.head());
    config.vips().forEach(writer::vip);
    if (config.runsVrrp()) {
      var blocks = new VrrpBlocks(writer.file, config.vrrp());
      blocks.global(config.head().node());
      writer.check();
      blocks.sources();
      Map<IpAddress, ConfigWord> demotions = new HashMap<>();
      config.vrrp().stream()
          .filter(config::mayDemote)
          .map(NodeConfig.Vrrp::source)
          .distinct()
          .forEach(source -> demotions.put(source, blocks.demotionFile(source)));
      blocks.raises();
      config
          .vrrp()
          .forEach(
              vrrp ->
                  blocks.instance(
                      vrrp,
                      word("check_load_balancer"),
                      demotions.getOrDefault(vrrp.source(), word(""))));
    }
    return writer.file.text();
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
    if (head.ports().closed().contains(Family.IPV4)) {
      file.line(word("# mainstay close-ipv4"));
    }
    if (head.ports().closed().contains(Family.IPV6)) {
      file.line(word("# mainstay close-ipv6"));
    }
    file.line(
        joined(word("# mainstay clients port="), port(head.ports().client())),
        joined(word("api-port="), port(head.ports().api())));
    if (config.detectsPartialFailures()) {
      file.line(word("# mainstay detect-partial-failures"));
    }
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
        file.line(
            word("# mainstay peers"), address, source(peers.source()), others(peers.others()));
      }
    }
    if (!config.unaware(vip.address()).isEmpty()) {
      file.line(word("# mainstay unaware"), address, others(config.unaware(vip.address())));
    }
    for (Keep keep : config.keeps()) {
      if (keep.address().equals(vip.address())) {
        file.line(word("# mainstay keep"), address, nic, source(keep.source()));
      }
    }
  }

  private static ConfigWord others(List<IpAddress> sources) {
    return joined(word("others="), list(word(","), sources.stream().map(ConfigWord::address)));
  }

  private static ConfigWord source(IpAddress source) {
    return joined(word("source="), address(source));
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

  private static ConfigWord list(ConfigWord separator, Stream<ConfigWord> words) {
    return joined(
        words.flatMap(word -> Stream.of(separator, word)).skip(1).toArray(ConfigWord[]::new));
  }
}
