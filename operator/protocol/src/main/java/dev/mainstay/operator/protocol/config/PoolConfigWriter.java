package dev.mainstay.operator.protocol.config;

import static dev.mainstay.operator.protocol.config.ConfigWord.host;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.label;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.networkInterface;
import static dev.mainstay.operator.protocol.config.ConfigWord.tenths;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.util.List;
import java.util.OptionalInt;

/**
 * Writes the keepalived.conf of one node of a pool. Uses and speakers have no part in it, so a
 * change of them never reloads keepalived. {@link NodeConfig#read} understands the text.
 */
public final class PoolConfigWriter {
  /** Three advertisements and the skew, then half as much again. */
  private static final int TAKEOVER_INTERVALS = 6;

  private static final int LONGEST_LABEL = 15;

  private PoolConfigWriter() {}

  /**
   * Returns empty text if the node has no seat. Throws IllegalArgumentException if the values
   * cannot form a correct configuration.
   */
  public static String write(PoolConfig config, String node) {
    List<Vrrp> instances =
        config.instances().stream()
            .flatMap(one -> one.seat(node).map(seat -> vrrp(config, one, seat)).stream())
            .toList();
    if (instances.isEmpty()) {
      return "";
    }
    var file = new ConfigWriter();
    file.line(
        joined(word("# mainstay pool slot="), whole(config.slot().number())),
        joined(word("node="), name(node)));
    int takeoverMillis = TAKEOVER_INTERVALS * config.intervalMillis();
    file.line(joined(word("# mainstay takeover seconds="), tenths(takeoverMillis)));
    for (Vrrp vrrp : instances) {
      file.line(
          joined(word("# mainstay instance address="), host(vrrp.address())),
          joined(word("interface="), networkInterface(vrrp.nic())));
    }
    var blocks = new VrrpBlocks(file, instances);
    blocks.global(node);
    blocks.sources();
    for (Vrrp vrrp : instances) {
      ConfigWord released = blocks.releaseFile(vrrp.address());
      blocks.instance(vrrp, word(""), released);
    }
    return file.text();
  }

  /** 0 for the seat that the address prefers. That is another seat for the next router id. */
  public static int rank(Instance instance, PoolMember seat) {
    return (instance.seats().indexOf(seat) + instance.routerId()) % instance.seats().size();
  }

  /** The instance as the node with this seat runs it. */
  public static Vrrp vrrp(PoolConfig config, Instance instance, PoolMember seat) {
    String label = seat.nic() + config.slot().label();
    // Far apart, so that two backups do not take over at the same time.
    int step = Vrrp.TOP_PRIORITY / instance.seats().size();
    return new Vrrp(
        instance.address(),
        seat.nic(),
        label.length() <= LONGEST_LABEL && instance.address().family() == Family.IPV4 ? label : "",
        instance.routerId(),
        Vrrp.TOP_PRIORITY - step * rank(instance, seat),
        OptionalInt.empty(),
        config.intervalMillis(),
        seat.source(),
        instance.seats().stream()
            .filter(other -> !other.equals(seat))
            .map(PoolMember::source)
            .toList());
  }
}
