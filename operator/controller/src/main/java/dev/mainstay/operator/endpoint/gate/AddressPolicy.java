package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.endpoint.gate.EndpointPolicy.address;
import static dev.mainstay.operator.endpoint.gate.EndpointPolicy.subject;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether a virtual IP is free in this cluster: no other resource, node, pod or Service may
 * have it.
 */
final class AddressPolicy {
  private AddressPolicy() {}

  static Verdict belongsToThisResource(EndpointFacts facts, VirtualAddress vip) {
    return facts.cluster().older().stream()
        .filter(o -> SpecValues.addresses(o.spec()).contains(vip.address()))
        .findFirst()
        .<Verdict>map(
            other ->
                new Reject(
                    EndpointReason.ADDRESS_TAKEN,
                    "%s: %s already belongs to ControlPlaneEndpoint %s. Choose another"
                            .formatted(subject(facts), address(facts, vip), other.name())
                        + " address, or delete one of the two."))
        .orElseGet(() -> isServedByNoOther(facts, vip));
  }

  /** Another resource serves an address that its spec has lost while that edit is held back. */
  private static Verdict isServedByNoOther(EndpointFacts facts, VirtualAddress vip) {
    return facts.planes().others().entrySet().stream()
        .filter(other -> !facts.served().contains(vip.address()))
        .filter(other -> other.getValue().addresses().contains(vip.address()))
        .map(Map.Entry::getKey)
        .filter(other -> !facts.leftovers().names().contains(other))
        .findFirst()
        .<Verdict>map(
            other ->
                new Reject(
                    EndpointReason.ADDRESS_TAKEN,
                    ("%s: %s is still served by ControlPlaneEndpoint %s. Choose another address, or"
                            + " see in the conditions of %3$s why it has not removed it.")
                        .formatted(subject(facts), address(facts, vip), other)))
        .orElse(new Allow());
  }

  static Verdict isNoNodesAddress(EndpointFacts facts, VirtualAddress vip) {
    Optional<String> listing =
        facts.cluster().nodes().stream()
            .filter(n -> n.lists(vip.address()))
            .map(Node::name)
            .findFirst();
    boolean taken =
        listing.isPresent()
            || (!facts.served().contains(vip.address()) && isOnlyAddress(facts, vip));
    String mistaken =
        listing
            .map(
                node ->
                    (" Node %s lists it. If its kubelet took an address that was added by hand, start it"
                            + " with --node-ip=<the node's own address>.")
                        .formatted(node))
            .orElse("");
    return taken
        ? new Reject(
            EndpointReason.ADDRESS_BELONGS_TO_NODE,
            "%s: %s is a node's own address. Choose a free address of the same subnet.%s"
                .formatted(subject(facts), address(facts, vip), mistaken))
        : new Allow();
  }

  /**
   * Whether this is a node's only address in a subnet. If the node has another address in the same
   * subnet, somebody added this one by hand, often with the subnet's prefix length, and the node
   * may keep it.
   */
  private static boolean isOnlyAddress(EndpointFacts facts, VirtualAddress vip) {
    List<IpAddress> virtualIps = facts.addresses();
    return facts.nodeFacts().stream()
        .flatMap(NodeFacts::interfaces)
        .anyMatch(
            nic ->
                nic.addresses().stream()
                    .filter(cidr -> !cidr.isHost())
                    .filter(cidr -> cidr.address().equals(vip.address()))
                    .anyMatch(
                        cidr ->
                            nic.addresses().stream()
                                .map(IpPrefix::address)
                                .filter(other -> !virtualIps.contains(other))
                                .noneMatch(other -> cidr.contains(other))));
  }

  static Verdict isOutsidePodRanges(EndpointFacts facts, VirtualAddress vip) {
    List<IpPrefix> ranges =
        facts.cluster().nodes().stream().flatMap(node -> node.podCidrs().stream()).toList();
    return outside(facts, vip, ranges, "pod range", EndpointReason.ADDRESS_IN_POD_RANGE);
  }

  static Verdict isOutsideServiceRanges(EndpointFacts facts, VirtualAddress vip) {
    return outside(
        facts,
        vip,
        facts.cluster().serviceRanges(),
        "service range",
        EndpointReason.ADDRESS_IN_SERVICE_RANGE);
  }

  private static Verdict outside(
      EndpointFacts facts,
      VirtualAddress vip,
      Collection<IpPrefix> ranges,
      String what,
      EndpointReason reason) {
    return ranges.stream()
        .filter(range -> range.contains(vip.address()))
        .findFirst()
        .<Verdict>map(
            range ->
                new Reject(
                    reason,
                    "%s: %s lies in the %s %s. Choose a free address of the nodes' subnet."
                        .formatted(subject(facts), address(facts, vip), what, range)))
        .orElse(new Allow());
  }
}
