package dev.mainstay.operator.pool.plan;

import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The names of the nodes on which a Service has pods.
 *
 * @param ready nodes with a ready pod
 * @param serving nodes with a pod that answers, even if it is terminating
 */
public record ServicePods(Set<String> ready, Set<String> serving) {
  /** {@code slices}: all of one Service. */
  public static ServicePods of(List<EndpointSlice> slices) {
    return new ServicePods(
        nodes(slices, EndpointConditions::getReady),
        nodes(slices, c -> c.getServing() == null ? c.getReady() : c.getServing()));
  }

  /** Kubernetes defines a missing condition as true. */
  private static Set<String> nodes(
      List<EndpointSlice> slices, Function<EndpointConditions, @Nullable Boolean> condition) {
    return slices.stream()
        .filter(slice -> slice.getEndpoints() != null)
        .flatMap(slice -> slice.getEndpoints().stream())
        .filter(endpoint -> endpoint.getNodeName() != null)
        .filter(
            endpoint -> Optional.ofNullable(endpoint.getConditions()).map(condition).orElse(true))
        .map(Endpoint::getNodeName)
        .collect(Collectors.toUnmodifiableSet());
  }
}
