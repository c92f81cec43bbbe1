package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;

import dev.mainstay.operator.endpoint.dataplane.NodeHead;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Head;
import dev.mainstay.operator.protocol.config.NodeConfig.Keep;
import dev.mainstay.operator.protocol.config.NodeConfig.Peers;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * The configuration of each node agent. kube-vip itself reads none: its settings are in its pod,
 * and these lines say what the agent has to watch.
 */
final class NodeTexts {
  private NodeTexts() {}

  /**
   * Renders everything.
   *
   * @param written text by node as it is now
   * @param kept by node, the addresses for which it answers until a kube-vip has them
   * @param takeoverMillis time until other nodes certainly serve the clients of a dead one
   * @param lifetimeSeconds of the addresses; 0 if nothing renews them
   */
  static Map<String, String> of(
      EndpointPlan plan,
      long generation,
      NodeConfigs written,
      Map<String, Set<IpAddress>> kept,
      int takeoverMillis,
      int lifetimeSeconds) {
    Map<IpAddress, Integer> networks = Networks.of(plan, written);
    Map<String, String> texts = new TreeMap<>();
    for (String node : plan.candidates()) {
      Head head = NodeHead.of(plan, node, generation, takeoverMillis, lifetimeSeconds);
      NodeConfig config = config(plan, head, networks, kept.getOrDefault(node, Set.of()));
      texts.put(node, config.replacing(written.text(node)).text());
    }
    return texts;
  }

  private static NodeConfig config(
      EndpointPlan plan, Head head, Map<IpAddress, Integer> networks, Set<IpAddress> kept) {
    List<Vip> vips = new ArrayList<>();
    List<Peers> peers = new ArrayList<>();
    List<Keep> keeps = new ArrayList<>();
    for (Instance instance : plan.instances()) {
      IpAddress address = instance.address();
      Candidate self = instance.candidate(head.node()).orElse(null);
      if (self == null) {
        continue;
      }
      vips.add(new Vip(address, self.iface(), OptionalInt.of(networks.getOrDefault(address, 0))));
      List<IpAddress> others = instance.peers(self).stream().sorted().toList();
      if (!plan.spec().routed() && !others.isEmpty()) {
        peers.add(new Peers(address, self.source(), others));
      }
      if (kept.contains(address)) {
        keeps.add(new Keep(address, self.iface(), self.source()));
      }
    }
    return NodeConfig.ofNetworks(head, vips, peers, keeps);
  }
}
