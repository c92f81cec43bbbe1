package dev.mainstay.operator.agent.rules;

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
}
