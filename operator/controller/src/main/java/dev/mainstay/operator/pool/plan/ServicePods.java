package dev.mainstay.operator.pool.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of the nodes on which a Service has pods.
 *
 * @param ready nodes with a ready pod
 * @param serving nodes with a pod that answers, even if it is terminating
 */
public record ServicePods(Set<String> ready, Set<String> serving) {
  /** An entry of an EndpointSlice. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Endpoint(@Nullable String nodeName, @Nullable Conditions conditions) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Conditions(@Nullable Boolean ready, @Nullable Boolean serving) {}

  public static ServicePods of(List<Endpoint> endpoints) {
    return new ServicePods(
        nodes(endpoints, Conditions::ready),
        nodes(endpoints, c -> c.serving == null ? c.ready : c.serving));
  }

  /** {@code slices}: all of one Service. */
  public static ServicePods union(List<ServicePods> slices) {
    return new ServicePods(
        slices.stream()
            .flatMap(slice -> slice.ready.stream())
            .collect(Collectors.toUnmodifiableSet()),
        slices.stream()
            .flatMap(slice -> slice.serving.stream())
            .collect(Collectors.toUnmodifiableSet()));
  }

  /** Kubernetes defines a missing condition as true. */
  private static Set<String> nodes(
      List<Endpoint> endpoints, Function<Conditions, @Nullable Boolean> condition) {
    return endpoints.stream()
        .filter(endpoint -> Optional.ofNullable(endpoint.conditions).map(condition).orElse(true))
        .flatMap(endpoint -> Stream.ofNullable(endpoint.nodeName))
        .collect(Collectors.toUnmodifiableSet());
  }
}
