package dev.mainstay.operator.endpoint.service;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects behind the Service, as they were read.
 *
 * @param main the slice that API servers write
 * @param bridge see {@link Slice#BRIDGE}
 */
public record ServiceObjects(Slice main, Slice bridge, Optional<KeptPort> kept) {
  /** Whether one of the objects names this ControlPlaneEndpoint. */
  public boolean name(String endpoint) {
    return main.belongsTo(endpoint) || bridge.belongsTo(endpoint) || keptBy(endpoint);
  }

  boolean keptBy(String endpoint) {
    return kept.filter(k -> k.owner().equals(endpoint)).isPresent();
  }

  /** Whether pods are sent to a virtual IP that the endpoint is about to give up. */
  public boolean leadToLeaving(ServiceWish wish) {
    return Stream.of(main, bridge)
        .filter(slice -> slice.virtual() && slice.belongsTo(wish.name()))
        .anyMatch(slice -> !wish.staying().containsAll(slice.to().addresses()));
  }
}
