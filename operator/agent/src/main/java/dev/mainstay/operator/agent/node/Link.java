package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.agent.rules.Vip;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A network interface of the node.
 *
 * @param mac hardware address; null if it has none
 * @param addresses in CIDR notation
 */
public record Link(
    String name, boolean up, boolean loopback, @Nullable String mac, List<String> addresses) {
  public Link {
    addresses = List.copyOf(addresses);
  }

  /** Whether the interface has the address, with whatever prefix length. */
  public boolean has(String address) {
    return addresses.stream().anyMatch(cidr -> Vip.withoutLength(cidr).equals(address));
  }

  /** The form in which an interface has a virtual IP that passes from keepalived to kube-vip. */
  public static String bridgeCopy(String address) {
    return address + "/31";
  }

  /** Leaves those copies out, because nobody may take them for a sign that kube-vip has started. */
  public static List<Link> withoutCopies(List<Link> links) {
    List<String> copies =
        links.stream()
            .filter(Link::loopback)
            .flatMap(lo -> lo.addresses().stream())
            .map(cidr -> bridgeCopy(Vip.withoutLength(cidr)))
            .toList();
    return links.stream().map(link -> link.loopback() ? link : without(copies, link)).toList();
  }

  /**
   * Removes each copy once. If the interface has an address twice, the JDK gives both the prefix
   * length of the first, and the second one is kube-vip's.
   */
  private static Link without(List<String> copies, Link link) {
    List<String> addresses = new ArrayList<>(link.addresses());
    copies.forEach(addresses::remove);
    return new Link(link.name(), link.up(), false, link.mac(), addresses);
  }
}
