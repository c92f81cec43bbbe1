package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.endpoint.gate.EndpointPolicy.address;
import static dev.mainstay.operator.endpoint.gate.EndpointPolicy.subject;

import dev.mainstay.api.v1alpha1.VirtualIP;
import dev.mainstay.operator.endpoint.facts.Snapshot;
import dev.mainstay.operator.endpoint.plan.Ipv4;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Reject;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Checks whether a virtual IP is free in this cluster: no other resource, node, pod or Service may
 * have it.
 */
final class AddressPolicy {
  private AddressPolicy() {}

  static Verdict belongsToThisResource(Snapshot seen, VirtualIP vip) {
    return seen.cluster().older().stream()
        .filter(o -> o.spec().virtualIPs().stream().anyMatch(v -> same(v, vip)))
        .findFirst()
        .<Verdict>map(
            other ->
                new Reject(
                    EndpointReason.ADDRESS_TAKEN,
                    "%s: %s already belongs to ControlPlaneEndpoint %s. Choose another"
                            .formatted(subject(seen), address(seen, vip), other.name())
                        + " address, or delete one of the two."))
        .orElseGet(() -> isServedByNoOther(seen, vip));
  }

  /** Another resource serves an address that its spec has lost while that edit is held back. */
  private static Verdict isServedByNoOther(Snapshot seen, VirtualIP vip) {
    return seen.planes().others().entrySet().stream()
        .filter(other -> !seen.served().contains(vip.address()))
        .filter(
            other -> other.getValue().addresses().stream().anyMatch(a -> a.equals(vip.address())))
        .map(Map.Entry::getKey)
        .filter(other -> !seen.leftovers().names().contains(other))
        .findFirst()
        .<Verdict>map(
            other ->
                new Reject(
                    EndpointReason.ADDRESS_TAKEN,
                    ("%s: %s is still served by ControlPlaneEndpoint %s. Choose another address, or"
                            + " see in the conditions of %3$s why it has not removed it.")
                        .formatted(subject(seen), address(seen, vip), other)))
        .orElse(new Allow());
  }

  static Verdict isNoNodesAddress(Snapshot seen, VirtualIP vip) {
    boolean taken =
        seen.cluster().nodes().stream().anyMatch(n -> n.addresses().contains(vip.address()))
            || (!seen.served().contains(vip.address()) && isOnlyAddress(seen, vip));
    return taken
        ? new Reject(
            EndpointReason.ADDRESS_IS_A_NODES,
            "%s: %s is a node's own address. Choose a free address of the same subnet."
                .formatted(subject(seen), address(seen, vip)))
        : new Allow();
  }

  /**
   * Whether this is a node's only address in a subnet. If the node has another address in the same
   * subnet, somebody added this one by hand, often with the subnet's prefix length, and the node
   * may keep it.
   */
  private static boolean isOnlyAddress(Snapshot seen, VirtualIP vip) {
    List<String> virtualIps = seen.addresses();
    return seen.nodeFacts().stream()
        .flatMap(node -> node.agent().stream())
        .flatMap(agent -> agent.interfaces().stream())
        .anyMatch(
            nic ->
                nic.addresses().stream()
                    .filter(cidr -> !cidr.endsWith("/32"))
                    .filter(cidr -> Ipv4.host(cidr).equals(vip.address()))
                    .anyMatch(
                        cidr ->
                            nic.addresses().stream()
                                .map(Ipv4::host)
                                .filter(other -> !virtualIps.contains(other))
                                .noneMatch(other -> Ipv4.contains(cidr, other))));
  }

  static Verdict isOutsidePodRanges(Snapshot seen, VirtualIP vip) {
    List<String> ranges =
        seen.cluster().nodes().stream().flatMap(node -> node.podCidrs().stream()).toList();
    return outside(seen, vip, ranges, "pod range", EndpointReason.ADDRESS_IN_POD_RANGE);
  }

  static Verdict isOutsideServiceRanges(Snapshot seen, VirtualIP vip) {
    return outside(
        seen,
        vip,
        seen.cluster().serviceRanges(),
        "service range",
        EndpointReason.ADDRESS_IN_SERVICE_RANGE);
  }

  private static Verdict outside(
      Snapshot seen, VirtualIP vip, Collection<String> ranges, String what, EndpointReason reason) {
    return ranges.stream()
        .filter(range -> Ipv4.contains(range, vip.address()))
        .findFirst()
        .<Verdict>map(
            range ->
                new Reject(
                    reason,
                    "%s: %s lies in the %s %s. Choose a free address of the nodes' subnet."
                        .formatted(subject(seen), address(seen, vip), what, range)))
        .orElse(new Allow());
  }

  private static boolean same(VirtualIP a, VirtualIP b) {
    return a.address().equals(b.address());
  }
}
