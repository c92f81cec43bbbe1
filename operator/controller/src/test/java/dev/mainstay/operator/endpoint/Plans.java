package dev.mainstay.operator.endpoint;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.endpoint.plan.EndpointPlanner;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.NodeFacts.AgentFacts;
import dev.mainstay.operator.vrrp.plan.NodeFacts.Nic;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Plans and settings of the endpoint main in slot 0. */
public final class Plans {
  private Plans() {}

  /** With these instances, and no API server. */
  public static EndpointPlan of(ControlPlaneEndpointSpec spec, Instance... instances) {
    return new EndpointPlan(
        "main", spec, 0, List.of(), List.of(instances), new Allocation(0, Map.of()));
  }

  /** With the API servers of these nodes, and no instance. */
  public static EndpointPlan balancing(List<String> nodes) {
    List<Backend> backends =
        nodes.stream().map(n -> new Backend(n, ip("192.0.2.1"), 6443)).toList();
    return new EndpointPlan(
        "main", Specs.with(""), 0, backends, List.of(), new Allocation(0, Map.of()));
  }

  /** On eth0 of up to three nodes, of which cp-1 has the highest priority. */
  public static Instance instance(IpAddress address, int routerId, int nodes, boolean preempt) {
    String network = address.toString().contains(":") ? "2001:db8::1" : "192.0.2.1";
    List<Integer> priorities = List.of(254, 170, 85);
    List<Candidate> candidates =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(
                i ->
                    new Candidate(
                        "cp-" + i, "eth0", ip(network + i), priorities.get(i - 1), preempt))
            .toList();
    return new Instance(address, routerId, candidates);
  }

  /** The first plan for these nodes. */
  public static EndpointPlan first(ControlPlaneEndpointSpec spec, List<NodeFacts> nodes) {
    return EndpointPlanner.plan(
        "main", spec, nodes, 6443, new Allocation(0, Map.of()), List.of(), List.of());
  }

  /** The node cp-i. Its first interface is in 192.0.2.0/24, a second one in 198.51.100.0/24. */
  public static NodeFacts node(String i, String... interfaces) {
    List<String> subnets = List.of("192.0.2.1", "198.51.100.1");
    List<Nic> nics =
        IntStream.range(0, interfaces.length)
            .mapToObj(n -> new Nic(interfaces[n], prefixes(subnets.get(n) + i + "/24"), List.of()))
            .toList();
    return new NodeFacts(
        "cp-" + i,
        List.of(ip("192.0.2.1" + i)),
        false,
        Optional.of(new AgentFacts(nics, List.of())));
  }

  public static ChildSettings settings(String... seated) {
    return settings("mainstay/mainstay:dev", Map.of(), Set.of(seated), Layout.KUBEADM);
  }

  public static ChildSettings settings(
      String image, Map<String, String> selector, Set<String> seated, Layout layout) {
    return new ChildSettings(
        "main", "mainstay-system", 0, image, selector, seated, List.of(), "", 9430, layout);
  }
}
