package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes the IPv6 addresses that the node still has after it has lost their seats. keepalived does
 * that itself, unless it dies meanwhile. The next one does not know them, and IPv6 has no labels by
 * which its entrypoint could find them.
 */
final class Strays {
  /** keepalived comes first, because it also tells its peers. */
  private static final int PATIENCE_MILLIS = 3000;

  private final PoolHost host;
  private final Map<IpAddress, Long> since = new HashMap<>();

  Strays(PoolHost host) {
    this.host = host;
  }

  /** {@code held}: see {@link Interfaces#held}. */
  void remove(Set<IpAddress> held, List<AssignedAddress> assignments, List<Link> links) {
    Set<IpAddress> strays = new HashSet<>(held);
    strays.removeIf(address -> address.family() == Family.IPV4);
    assignments.forEach(assignment -> strays.remove(assignment.address()));
    since.keySet().retainAll(strays);
    long now = host.time().millis();
    for (IpAddress address : strays) {
      if (now - since.computeIfAbsent(address, _ -> now) >= PATIENCE_MILLIS) {
        since.remove(address);
        links.stream().filter(link -> link.has(address)).forEach(link -> remove(address, link));
      }
    }
  }

  private void remove(IpAddress address, Link link) {
    host.log(
        "removing %s from %s: left over from an earlier keepalived"
            .formatted(address, link.name()));
    try {
      host.node().removeAddress(InterfaceAddress.host(link.name(), address));
    } catch (IOException e) {
      host.log("cannot remove %s: %s".formatted(address, e.getMessage()));
    }
  }
}
