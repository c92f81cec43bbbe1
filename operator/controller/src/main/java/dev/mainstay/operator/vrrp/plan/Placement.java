package dev.mainstay.operator.vrrp.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.vrrp.plan.NodeFacts.Nic;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The interface on which a node has a virtual IP, and the node's own address there from which it
 * sends VRRP. Pure.
 *
 * <p>The address must belong to the interface. If a VRRP packet has the address of another
 * interface, a receiver with {@code rp_filter=1} or {@code arp_ignore=1} drops it. The nodes would
 * then not hear each other, and all of them would hold the virtual IP.
 *
 * @param iface name of the interface
 * @param source address of the node on that interface, in the family of the virtual IP
 */
public record Placement(String iface, IpAddress source) {

  /**
   * Finds the place in the subnets of one node; empty if its agent never reported, if no interface
   * is suitable, or if the interface has no address of the node.
   *
   * @param virtualIps all virtual IPs of the resource; none of them is the node's own address, even
   *     if somebody added it by hand
   */
  public static Optional<Placement> of(
      NodeFacts node, VirtualAddress vip, Collection<IpAddress> virtualIps) {
    return interfaceFor(node, vip)
        .flatMap(
            nic ->
                source(node, nic, vip.address(), virtualIps)
                    .map(source -> new Placement(nic.name(), source)));
  }

  /**
   * The interface that the spec names. If it names none, the interface whose subnet contains the
   * address; if there are several, the one with the longest prefix, because the kernel routes
   * packets there.
   */
  public static Optional<Nic> interfaceFor(NodeFacts node, VirtualAddress vip) {
    Stream<Nic> usable = node.interfaces().filter(Nic::usable);
    return vip.iface() != null
        ? usable.filter(nic -> nic.name().equals(vip.iface())).findFirst()
        : nearest(node, usable, vip.address());
  }

  /** The interface in the address's subnet whose name cannot be written into a configuration. */
  public static Optional<Nic> unusableFor(NodeFacts node, IpAddress address) {
    return nearest(node, node.interfaces().filter(nic -> !nic.usable()), address);
  }

  private static Optional<Nic> nearest(NodeFacts node, Stream<Nic> nics, IpAddress address) {
    return nics.filter(nic -> nic.prefixOf(address).isPresent())
        .min(
            Comparator.<Nic>comparingInt(nic -> -nic.prefixOf(address).orElse(0))
                .thenComparing(nic -> !nic.has(node.address(address.family()).orElse(null))));
  }

  /**
   * The InternalIP if the interface has it, because the other nodes can reach it. Otherwise an
   * address in the virtual IP's subnet.
   */
  private static Optional<IpAddress> source(
      NodeFacts node, Nic nic, IpAddress address, Collection<IpAddress> virtualIps) {
    Optional<IpAddress> internal = node.address(address.family()).filter(nic::hasStable);
    if (internal.isPresent()) {
      return internal;
    }
    // DHCPv6 gives a node its address without a subnet.
    Stream<IpPrefix> own =
        address.family() == Family.IPV6
            ? nic.ipv6().stream()
            : nic.addresses().stream()
                .filter(cidr -> !cidr.isHost() && cidr.address().family() == Family.IPV4);
    // Among equal addresses min() returns the first one. The kernel lists the primary address
    // first.
    return own.filter(cidr -> nic.hasStable(cidr.address()) && !virtualIps.contains(cidr.address()))
        .min(
            Comparator.<IpPrefix, Boolean>comparing(cidr -> !cidr.contains(address))
                .thenComparing(IpPrefix::isHost))
        .map(IpPrefix::address);
  }

  /**
   * Keeps the IPv6 source that a node was given before, so that no configuration changes without
   * need. The kernel lists the newest IPv6 address first, and drops all of them with the link. An
   * InternalIP stays the source even while it is missing, because the node needs it back anyway.
   */
  Placement keeping(NodeFacts node, Allocation.@Nullable VrrpMember seat) {
    IpAddress before = seat == null || !seat.iface().equals(iface) ? null : seat.source();
    if (before == null || before.family() == Family.IPV4) {
      return this;
    }
    boolean usable =
        node.interfaces().anyMatch(nic -> nic.name().equals(iface) && nic.hasStable(before));
    return node.addresses().contains(before) || (usable && !node.addresses().contains(source))
        ? new Placement(iface, before)
        : this;
  }
}
