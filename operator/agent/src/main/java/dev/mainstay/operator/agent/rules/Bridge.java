package dev.mainstay.operator.agent.rules;

import dev.mainstay.operator.agent.rules.Action.Add;
import dev.mainstay.operator.agent.rules.Action.Remove;
import dev.mainstay.operator.agent.rules.Action.Return;
import java.util.ArrayList;
import java.util.List;

/**
 * How a node has a virtual IP between the end of keepalived and the start of kube-vip. No other
 * node could take over, so the address has no lifetime.
 *
 * <p>It is on lo, where neither program touches it. With {@code arp_ignore=1} the kernel answers
 * ARP only for addresses of the interface that is asked. So there is a copy on that interface, with
 * another prefix length than both programs use.
 *
 * @param slot the number of the endpoint's ports
 */
public record Bridge(int slot) {
  private static final String COPY = "/31";

  private String label() {
    return "lo:keep" + slot;
  }

  public Action begin(String address) {
    return new Add(address + "/32", "lo", List.of("label", label()));
  }

  /** Only after keepalived has ended, because it takes an address of any length for its own. */
  public Action answerArp(String address, String nic) {
    return new Add(address + COPY, nic, List.of("noprefixroute"));
  }

  public List<Action> end(String address, String reason) {
    return List.of(
        new Remove(new Selection.Exactly(address + COPY), reason), new Return(address + "/32"));
  }

  /** The addresses that an earlier process of the agent has kept. */
  public List<String> among(List<Held> held) {
    return held.stream()
        .filter(one -> one.label().equals(label()))
        .map(one -> Vip.withoutLength(one.cidr()))
        .toList();
  }

  /** Leaves the copies out, because nobody may take them for a sign that kube-vip has started. */
  public static List<Link> withoutCopies(List<Link> links) {
    List<String> copies =
        links.stream()
            .filter(Link::loopback)
            .flatMap(lo -> lo.addresses().stream())
            .map(cidr -> Vip.withoutLength(cidr) + COPY)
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
