package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.Other;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;

/** Decides which endpoint wins where two want the same. */
final class Precedence {
  static final Comparator<ControlPlaneEndpoint> OLDEST_FIRST =
      Comparator.comparing((ControlPlaneEndpoint e) -> e.getMetadata().getCreationTimestamp())
          .thenComparing(e -> e.getMetadata().getName());

  private Precedence() {}

  /** Endpoints that win against this one, the oldest first. */
  static List<Other> older(ControlPlaneEndpoint endpoint, Sources sources) {
    return sources
        .endpoints
        .list(e -> comesFirst(e, endpoint, (other, address) -> serves(other, address, sources)))
        .sorted(OLDEST_FIRST)
        .map(e -> new Other(e.getMetadata().getName(), e.getSpec()))
        .toList();
  }

  /**
   * Whether another endpoint wins where both want the same. The older one does. But if somebody
   * adds a virtual IP to it that the younger one serves, the younger one keeps it.
   */
  static boolean comesFirst(
      ControlPlaneEndpoint other,
      ControlPlaneEndpoint own,
      BiPredicate<ControlPlaneEndpoint, IpAddress> serves) {
    List<IpAddress> shared = new ArrayList<>(SpecValues.addresses(own.getSpec()));
    shared.retainAll(SpecValues.addresses(other.getSpec()));
    boolean theirs = shared.stream().anyMatch(address -> serves.test(other, address));
    boolean ours = shared.stream().anyMatch(address -> serves.test(own, address));
    return theirs == ours ? OLDEST_FIRST.compare(other, own) < 0 : theirs;
  }

  private static boolean serves(ControlPlaneEndpoint endpoint, IpAddress address, Sources sources) {
    String name = Names.vip(endpoint.getMetadata().getName());
    return sources
        .configMaps
        .list(config -> config.getMetadata().getName().equals(name))
        .anyMatch(map -> ConfigMaps.nodeConfigs(map).any(config -> config.has(address)));
  }
}
