package dev.mainstay.operator.endpoint.plan;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Data planes whose resource was deleted with the policy Orphan. They continue to serve their
 * addresses, and keep their ports.
 *
 * @param namespace of the data planes
 * @param addresses virtual IPs, by the name of the deleted resource
 */
public record Leftovers(String namespace, Map<String, Set<IpAddress>> addresses) {
  public Leftovers {
    addresses = Map.copyOf(addresses);
  }

  /** Names of the deleted resources. */
  public Set<String> names() {
    return new TreeSet<>(addresses.keySet());
  }

  /** The deleted resource whose data plane still serves this address. */
  public Optional<String> owner(IpAddress address) {
    return names().stream()
        .filter(name -> addresses.getOrDefault(name, Set.of()).contains(address))
        .findFirst();
  }

  /** The command that removes what these deleted resources left behind. */
  public String removal(Collection<String> names) {
    return "kubectl -n %s delete ds,cm -l 'mainstay.dev/endpoint in (%s)'"
        .formatted(namespace, String.join(",", names));
  }
}
