package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One network in which this node may be demoted. Each address family counts as a network.
 *
 * @param source this node's own address there
 * @param peers those of the other nodes
 */
record VrrpNetwork(
    IpAddress source, String nic, List<IpAddress> peers, List<IpAddress> virtualIps) {
  static List<VrrpNetwork> of(NodeConfig config) {
    return config.vrrp().stream()
        .filter(config::mayDemote)
        .collect(Collectors.groupingBy(Vrrp::source, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(
            instances ->
                new VrrpNetwork(
                    instances.getFirst().source(),
                    instances.getFirst().nic(),
                    instances.stream()
                        .flatMap(vrrp -> vrrp.peers().stream())
                        .distinct()
                        .sorted()
                        .toList(),
                    instances.stream().map(Vrrp::address).toList()))
        .toList();
  }

  /** Of all nodes, this one included. */
  int majority() {
    return (peers.size() + 1) / 2 + 1;
  }
}
