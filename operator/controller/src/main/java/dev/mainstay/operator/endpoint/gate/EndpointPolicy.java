package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.Placement;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * May this spec be served by these nodes? The schema checks the object alone. These checks also
 * need facts about the cluster. All of them run, and the strictest verdict wins.
 */
public final class EndpointPolicy {
  private EndpointPolicy() {}

  /**
   * Returns the strictest verdict of all checks. Among equally strict verdicts, the first one
   * counts.
   */
  public static Verdict mayServe(EndpointFacts facts) {
    List<Verdict> verdicts = new ArrayList<>();
    verdicts.addAll(SpecPolicy.verdicts(facts));
    verdicts.add(NodePolicy.nodesAreComplete(facts));
    verdicts.add(NodePolicy.nodesAreSelected(facts));
    verdicts.add(NodePolicy.someNodeHasIpv4IfNeeded(facts));
    verdicts.add(PortPolicy.isOurs(facts));
    for (VirtualAddress vip : facts.virtualIps()) {
      verdicts.add(AddressPolicy.belongsToThisResource(facts, vip));
      verdicts.add(AddressPolicy.isNoNodesAddress(facts, vip));
      verdicts.add(AddressPolicy.isOutsidePodRanges(facts, vip));
      verdicts.add(AddressPolicy.isOutsideServiceRanges(facts, vip));
      verdicts.add(interfacesExist(facts, vip));
      verdicts.add(preferredNodeIsSelected(facts, vip));
    }
    verdicts.add(PortPolicy.isFree(facts));
    verdicts.add(NodePolicy.someAgentReports(facts));
    return Verdict.strictest(verdicts);
  }

  static Verdict interfacesExist(EndpointFacts facts, VirtualAddress vip) {
    Set<String> seated = seated(facts, vip);
    List<NodeFacts> reporting =
        facts.nodeFacts().stream().filter(node -> node.agent().isPresent()).toList();
    List<NodeFacts> unplaced =
        reporting.stream()
            .filter(node -> SpecValues.placement(facts.spec(), node, vip).isEmpty())
            .toList();
    // A network that is down on all nodes must not keep a new node from the other networks.
    if (!seated.isEmpty() && unplaced.equals(reporting)) {
      return new Allow();
    }
    // A node that had a place and lost it has a fault, which must not stop changes for the others.
    return unplaced.stream()
        .filter(node -> !seated.contains(node.name()))
        .findFirst()
        .map(node -> noPlace(facts, vip, node))
        .orElse(new Allow());
  }

  /** Nodes that were given the address, on the interface that the spec names now. */
  private static Set<String> seated(EndpointFacts facts, VirtualAddress vip) {
    Allocation.Instance instance = facts.allocation().instances().get(vip.address());
    if (instance == null || !facts.served().contains(vip.address())) {
      return Set.of();
    }
    return instance.seats().entrySet().stream()
        .filter(seat -> vip.iface() == null || seat.getValue().iface().equals(vip.iface()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static Verdict noPlace(EndpointFacts facts, VirtualAddress vip, NodeFacts node) {
    Optional<String> ipv6 = Ipv6Causes.noPlace(facts, vip, node);
    if (ipv6.isPresent()) {
      return new Reject(EndpointReason.NO_INTERFACE_FOR_ADDRESS, ipv6.get());
    }
    Optional<NodeFacts.Nic> nic = Placement.interfaceFor(node, vip);
    if (nic.isPresent()) {
      return new Reject(
          EndpointReason.NO_INTERFACE_FOR_ADDRESS,
          "%s: interface %s of node %s has no IPv4 address of the node, so the nodes cannot agree there"
                  .formatted(subject(facts), nic.get().name(), node.name())
              + " on the holder of %s. Give it one, or name another interface in %s."
                  .formatted(address(facts, vip), field(facts, vip, "interface")));
    }
    if (vip.iface() != null) {
      return new Reject(
          EndpointReason.INTERFACE_MISSING,
          "%s: %s %s, of virtual IP %s, does not exist on node %s (it has %s). Correct it, or leave"
                  .formatted(
                      subject(facts),
                      field(facts, vip, "interface"),
                      vip.iface(),
                      vip.address(),
                      node.name(),
                      nics(node))
              + " it out.");
    }
    Optional<NodeFacts.Nic> unusable = Placement.unusableFor(node, vip.address());
    if (unusable.isPresent()) {
      return new Reject(
          EndpointReason.NO_INTERFACE_FOR_ADDRESS,
          "%s: the subnet of %s is on interface %s of node %s, whose name is not of the"
                  .formatted(
                      subject(facts),
                      address(facts, vip),
                      SpecPolicy.quoted(unusable.get().name()),
                      node.name())
              + " form %s. Correct the name there, or name another in %s."
                  .formatted(NodeFacts.Nic.NAME.pattern(), field(facts, vip, "interface")));
    }
    return new Reject(
        EndpointReason.NO_INTERFACE_FOR_ADDRESS,
        "%s: no interface of node %s has a subnet that contains %s. Choose an address of the nodes'"
                .formatted(subject(facts), node.name(), address(facts, vip))
            + " subnet, or name %s.".formatted(field(facts, vip, "interface")));
  }

  /** Checked only before the address is served, because later the node may be away for a while. */
  static Verdict preferredNodeIsSelected(EndpointFacts facts, VirtualAddress vip) {
    String preferred = vip.preferredNode();
    return preferred == null
            || facts.served().contains(vip.address())
            || facts.nodeFacts().stream().anyMatch(node -> node.name().equals(preferred))
        ? new Allow()
        : new Reject(
            EndpointReason.PREFERRED_NODE_MISSING,
            "%s: %s %s is not one of the nodes that spec.nodeSelector selects"
                    .formatted(subject(facts), field(facts, vip, "preferredNode"), preferred)
                + " (%s). Correct it, or leave it out."
                    .formatted(
                        String.join(
                            ", ", facts.nodeFacts().stream().map(NodeFacts::name).toList())));
  }

  private static String nics(NodeFacts node) {
    return String.join(", ", node.interfaces().map(NodeFacts.Nic::name).toList());
  }

  static String subject(EndpointFacts facts) {
    return "ControlPlaneEndpoint " + facts.name();
  }

  static String field(EndpointFacts facts, VirtualAddress vip, String name) {
    return "spec.virtualIPs[%d].%s".formatted(vip.index(), name);
  }

  /** Describes the address by its field and value. */
  static String address(EndpointFacts facts, VirtualAddress vip) {
    return field(facts, vip, "address") + " " + vip.address();
  }
}
