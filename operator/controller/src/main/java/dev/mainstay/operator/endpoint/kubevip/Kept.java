package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.endpoint.rollout.Connectivity;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Virtual IPs that stay on their node while the nodes change from keepalived to kube-vip. In
 * between no program has them, and the agent of the last node answers for them.
 */
final class Kept {
  private Kept() {}

  /**
   * By node, the addresses that it keeps until a kube-vip has them. It keeps none whose network it
   * lacks: nobody could reach it there, and the change would never end.
   */
  static Map<String, Set<IpAddress>> of(EndpointFacts facts, Connectivity links) {
    Map<String, Set<IpAddress>> kept = new TreeMap<>();
    Map<String, NodeConfig> configs = facts.nodeConfigs().parsed();
    configs.forEach(
        (node, config) -> {
          Set<IpAddress> addresses = new TreeSet<>();
          facts.addresses().stream()
              .filter(
                  address ->
                      config.keeps(address)
                          ? !isOver(facts, links, node, address)
                          // The other nodes hand their addresses over to this one by VRRP.
                          : keepaliveds(configs, links, address).equals(List.of(node)))
              .forEach(addresses::add);
          kept.put(node, addresses);
        });
    return kept;
  }

  /**
   * A link that has just returned counts as down while no program runs on it. So the node lets such
   * an address go only when kube-vip has shown with another one that it starts.
   */
  private static boolean isOver(
      EndpointFacts facts, Connectivity links, String node, IpAddress address) {
    return links.isOffline(node, address)
        ? facts.addresses().stream().anyMatch(any -> kubeVipHas(facts, any))
        : kubeVipHas(facts, address);
  }

  /** Nodes that still run keepalived on the network of this address. */
  private static List<String> keepaliveds(
      Map<String, NodeConfig> configs, Connectivity links, IpAddress address) {
    return configs.entrySet().stream()
        .filter(entry -> entry.getValue().runsVrrp())
        .map(Map.Entry::getKey)
        .filter(node -> !links.isOffline(node, address))
        .toList();
  }

  /**
   * Before kube-vip runs, an old report may still name the keepalived that has just ended. The
   * answer on the address does not count, because none arrives while its network is dead.
   */
  private static boolean kubeVipHas(EndpointFacts facts, IpAddress address) {
    HolderObservation observation = facts.holders().own();
    Set<String> kernels = observation.kernels().getOrDefault(address, Set.of());
    return facts.runsFurther()
        && kernels.size() == 1
        && kernels.equals(observation.claims().get(address));
  }
}
