package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Numbers the networks on which an endpoint has virtual IPs. kube-vip has one Lease for each
 * network, and the number is a part of its name, so it never changes.
 */
final class Networks {

  private Networks() {}

  /**
   * By virtual IP, the number of its network. Two addresses are on the same network if they are on
   * the same interface of every node that has both. A node that is down may not know a new address.
   *
   * @param written configurations of the nodes, which have the numbers that were given before
   */
  static Map<IpAddress, Integer> of(EndpointPlan plan, NodeConfigs written) {
    Map<IpAddress, Integer> numbers = given(written);
    for (Instance instance : plan.instances()) {
      if (!numbers.containsKey(instance.address())) {
        numbers.put(
            instance.address(),
            plan.instances().stream()
                .filter(other -> numbers.containsKey(other.address()))
                .filter(other -> sameInterfaces(interfaces(other), interfaces(instance)))
                .map(other -> numbers.getOrDefault(other.address(), 0))
                .findFirst()
                .orElseGet(() -> free(numbers.values())));
      }
    }
    numbers.keySet().retainAll(plan.instances().stream().map(Instance::address).toList());
    return numbers;
  }

  /** The numbers in these configurations. */
  static Map<IpAddress, Integer> given(NodeConfigs written) {
    Map<IpAddress, Integer> numbers = new TreeMap<>();
    written.stream()
        .flatMap(config -> config.vips().stream())
        .forEach(vip -> vip.network().ifPresent(network -> numbers.put(vip.address(), network)));
    return numbers;
  }

  private static int free(Collection<Integer> used) {
    int number = 0;
    while (used.contains(number)) {
      number++;
    }
    return number;
  }

  private static boolean sameInterfaces(Map<String, String> first, Map<String, String> second) {
    Set<String> both = new TreeSet<>(first.keySet());
    both.retainAll(second.keySet());
    return !both.isEmpty()
        && both.stream().allMatch(node -> Objects.equals(first.get(node), second.get(node)));
  }

  /** By node, the interface that has the address. */
  private static Map<String, String> interfaces(Instance instance) {
    return instance.candidates().stream()
        .collect(Collectors.toMap(Candidate::node, Candidate::iface));
  }
}
