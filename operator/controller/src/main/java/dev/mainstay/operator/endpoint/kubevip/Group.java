package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The pods that have the virtual IPs of one network. kube-vip knows only one name for the
 * interface, so nodes with different names need different DaemonSets.
 *
 * @param nodes on which the interface has this name
 */
record Group(int network, String iface, Set<IpAddress> addresses, Set<String> nodes) {
  static Collection<Group> of(EndpointPlan plan, NodeConfigs configs) {
    Map<IpAddress, Integer> networks = Networks.of(plan, configs);
    Map<String, Group> groups = new TreeMap<>();
    for (Instance instance : plan.instances()) {
      int network = networks.getOrDefault(instance.address(), 0);
      for (Candidate candidate : instance.candidates()) {
        Group group =
            groups.computeIfAbsent(
                network + " " + candidate.iface(),
                key -> new Group(network, candidate.iface(), new TreeSet<>(), new TreeSet<>()));
        group.addresses().add(instance.address());
        group.nodes().add(candidate.node());
      }
    }
    return groups.values();
  }

  /** The nodes of each group, by its component. */
  static Map<Component, Set<String>> nodes(EndpointPlan plan, Map<String, String> texts) {
    Map<Component, Set<String>> nodes = new TreeMap<>();
    of(plan, NodeConfigs.read(texts)).forEach(group -> nodes.put(group.component(), group.nodes()));
    return nodes;
  }

  /** The name of an interface may have characters that the name of an object may not have. */
  Component component() {
    String name = iface.matches("[a-z0-9]+") ? iface : ConfigHash.of(iface);
    return Component.more(network + "-" + name);
  }
}
