package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A network interface of the node.
 *
 * @param mac hardware address; null if it has none
 * @param unstable those of its IPv6 addresses that are temporary, deprecated or tentative
 * @param tentative those that the kernel does not use, because duplicate address detection has not
 *     ended, or has failed
 */
public record Link(
    String name,
    boolean up,
    boolean loopback,
    @Nullable String mac,
    List<IpPrefix> addresses,
    List<IpAddress> unstable,
    List<IpAddress> tentative) {
  public Link {
    addresses = List.copyOf(addresses);
    unstable = List.copyOf(unstable);
    tentative = List.copyOf(tentative);
  }

  /** An interface whose addresses are all stable. */
  public Link(
      String name, boolean up, boolean loopback, @Nullable String mac, List<IpPrefix> addresses) {
    this(name, up, loopback, mac, addresses, List.of(), List.of());
  }

  /** Whether the interface has the address, with whatever prefix length, and can use it. */
  public boolean has(IpAddress address) {
    return !tentative.contains(address)
        && addresses.stream().anyMatch(own -> own.address().equals(address));
  }

  /** The form in which an interface has a virtual IP that passes from keepalived to kube-vip. */
  public static IpPrefix bridgeCopy(IpAddress address) {
    return new IpPrefix(address, address.family().bits() - 1);
  }

  /** Leaves those copies out, because nobody may take them for a sign that kube-vip has started. */
  public static List<Link> withoutCopies(List<Link> links) {
    List<IpPrefix> copies =
        links.stream()
            .filter(Link::loopback)
            .flatMap(lo -> lo.addresses().stream())
            .map(lent -> bridgeCopy(lent.address()))
            .toList();
    return links.stream().map(link -> link.loopback() ? link : without(copies, link)).toList();
  }

  private static Link without(List<IpPrefix> copies, Link link) {
    List<IpPrefix> addresses = new ArrayList<>(link.addresses());
    copies.forEach(addresses::remove);
    return new Link(
        link.name(), link.up(), false, link.mac(), addresses, link.unstable(), link.tentative());
  }
}
