package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.endpoint.gate.EndpointPolicy.address;
import static dev.mainstay.operator.endpoint.gate.EndpointPolicy.field;
import static dev.mainstay.operator.endpoint.gate.EndpointPolicy.subject;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.net.Ipv6Advice;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.NodeFacts.Nic;
import dev.mainstay.operator.vrrp.plan.Placement;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.List;
import java.util.Optional;

/** Explains why a node has no place for an IPv6 address. Pure. */
final class Ipv6Causes {
  private static final String NONE =
      "no IPv6 address of its own, only link-local ones, or " + Ipv6Advice.TURNED_OFF;

  private Ipv6Causes() {}

  /** The message; empty for IPv4, and for causes that both families have. */
  static Optional<String> noPlace(EndpointFacts facts, VirtualAddress vip, NodeFacts node) {
    if (vip.address().family() == Family.IPV4) {
      return Optional.empty();
    }
    return Placement.interfaceFor(node, vip)
        .map(nic -> noSource(facts, node, nic))
        .or(() -> vip.iface() == null ? noSubnet(facts, vip, node) : Optional.empty())
        .map(
            cause ->
                "%s: %s is an IPv6 address, but %s"
                    .formatted(subject(facts), address(facts, vip), cause));
  }

  private static String noSource(EndpointFacts facts, NodeFacts node, Nic nic) {
    List<IpAddress> own =
        nic.ipv6().stream()
            .map(IpPrefix::address)
            .filter(address -> !facts.addresses().contains(address))
            .toList();
    String has =
        own.isEmpty()
            ? NONE
            : "only temporary, tentative, deprecated or duplicate IPv6 addresses (%s)"
                .formatted(IpAddress.join(", ", own));
    return ("interface %s of node %s has %s. VRRP needs a stable address: give the"
            + " interface a static address, and check it with ip -6 address show dev %1$s.")
        .formatted(nic.name(), node.name(), has);
  }

  private static Optional<String> noSubnet(
      EndpointFacts facts, VirtualAddress vip, NodeFacts node) {
    if (node.interfaces().allMatch(nic -> nic.ipv6().isEmpty())) {
      return Optional.of(
          "node %s has %s. Give each node an address of that subnet, or remove the entry."
              .formatted(node.name(), NONE));
    }
    // Routers announce the subnet, and that is a /64 nearly everywhere.
    var subnet = new IpPrefix(vip.address(), 64);
    return node.interfaces()
        .filter(
            nic ->
                nic.ipv6().stream()
                    .anyMatch(
                        own ->
                            own.isHost()
                                && nic.hasStable(own.address())
                                && subnet.contains(own.address())))
        .findFirst()
        .map(
            nic ->
                "node %s has its address as a /128 without a subnet, as DHCPv6 gives it. Set %s to %s."
                    .formatted(
                        node.name(),
                        field(facts, vip, "interface"),
                        SpecPolicy.quoted(nic.name())));
  }
}
