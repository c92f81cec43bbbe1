package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Peers;
import dev.mainstay.operator.protocol.config.NodeConfig.Ports;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;

/**
 * A node's configuration as the agent uses it.
 *
 * @param hash short hash of the text; empty text if there is no configuration
 */
public record AgentConfig(NodeConfig all, String hash) {
  public static final AgentConfig NONE = new AgentConfig(NodeConfig.read(""), "");

  /** Shorter times would not cover a keepalived that restarts. */
  private static final int LEAST_GRACE_MILLIS = 1000;

  private static final IpAddress NO_SOURCE = IpAddress.of("0.0.0.0");

  /** Accepts every text. */
  public static AgentConfig parse(String text) {
    return new AgentConfig(NodeConfig.read(text), ConfigHash.of(text));
  }

  /** False if the text names no address of this node for the instance. */
  public static boolean hasSource(Vrrp vrrp) {
    return !vrrp.source().equals(NO_SOURCE);
  }

  public boolean exists() {
    return !hash.isEmpty();
  }

  public String node() {
    return all.head().node();
  }

  public long generation() {
    return all.head().generation();
  }

  public Ports ports() {
    return all.head().ports();
  }

  /** Time until another node has certainly taken the address of a dead one. */
  public int graceMillis() {
    return Math.max(LEAST_GRACE_MILLIS, all.head().takeoverMillis());
  }

  public List<Vip> vips() {
    return all.vips();
  }

  /** Whether it has the address on that interface, whichever program moves it. */
  public boolean has(Vip vip) {
    return vips().stream()
        .anyMatch(v -> v.address().equals(vip.address()) && v.nic().equals(vip.nic()));
  }

  /** False if kube-vip moves the virtual IPs. */
  public boolean isKeepalived() {
    return vips().stream().allMatch(vip -> vip.network().isEmpty());
  }

  /** Whether keepalived has to wait, because another program has the virtual IPs. */
  public boolean awaits() {
    return all.awaitedPort().isPresent();
  }

  /** Whether the keepalived of another node could take the addresses. */
  public boolean hasPeers() {
    return all.vrrp().stream().anyMatch(vrrp -> !vrrp.peers().isEmpty());
  }

  /**
   * The virtual IPs whose clients are woken after a move, with the nodes that may hold them. Those
   * that are announced by BGP never move, and an older operator names no ports.
   */
  public List<Peers> wakeUps() {
    if (ports().client() == 0) {
      return List.of();
    }
    return isKeepalived()
        ? all.vrrp().stream().map(v -> new Peers(v.address(), v.source(), v.peers())).toList()
        : all.peers();
  }
}
