package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The rule for a node that has started VRRP while another one was away. That node may return with
 * its old peers, ignore this one, and take the virtual IP. VRRP cannot settle that, so this node
 * yields for as long as that machine answers for the address.
 */
public final class UnawarePeerWatch {
  private final RepeatedProbes probes;

  /** {@code arp}: nobody else may read its replies. */
  public UnawarePeerWatch(Arp arp, Consumer<String> log) {
    this.probes = new RepeatedProbes(arp, log);
  }

  /** Returns this node's source addresses in the networks where it has to yield. */
  public Set<IpAddress> next(NodeConfig active, List<Link> links, long millis) {
    Map<IpAddress, Link> targets = new TreeMap<>();
    for (Vrrp vrrp : active.vrrp()) {
      for (Link link : links) {
        if (link.name().equals(vrrp.nic()) && link.up() && link.mac() != null) {
          for (IpAddress peer : active.unaware(vrrp.address())) {
            targets.put(peer, link);
            targets.put(vrrp.address(), link);
          }
        }
      }
    }
    probes.next(targets, millis);
    return active.vrrp().stream()
        .filter(vrrp -> active.unaware(vrrp.address()).stream().anyMatch(peer -> has(peer, vrrp)))
        .map(Vrrp::source)
        .collect(Collectors.toSet());
  }

  /** A stranger that answers for the address does not count. */
  private boolean has(IpAddress peer, Vrrp vrrp) {
    return !Collections.disjoint(probes.answering(peer), probes.answering(vrrp.address()));
  }
}
