package dev.mainstay.operator.web;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.Warning;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An entry of {@code status.warnings} with its resource, for the metric and the status page. */
public record ResourceWarning(String kind, String name, Warning warning) {
  public static List<ResourceWarning> all(
      Collection<ControlPlaneEndpoint> endpoints,
      Collection<EtcdTopology> topologies,
      Collection<AddressPool> pools) {
    return Stream.of(
            of(endpoints, ControlPlaneEndpointStatus::warnings),
            of(topologies, EtcdTopologyStatus::warnings),
            of(pools, AddressPoolStatus::warnings))
        .flatMap(Function.identity())
        .toList();
  }

  /** The reason of each endpoint that is not Ready. The probes do not see every such reason. */
  public static List<ResourceWarning> notReady(Collection<ControlPlaneEndpoint> endpoints) {
    return of(
            endpoints,
            status ->
                Stream.ofNullable(status.conditions())
                    .flatMap(List::stream)
                    .filter(c -> c.type().equals("Ready") && c.status().equals("False"))
                    .map(c -> new Warning(c.reason(), "", c.message()))
                    .toList())
        .toList();
  }

  private static <S> Stream<ResourceWarning> of(
      Collection<? extends CustomResource<?, S>> resources,
      Function<S, @Nullable List<Warning>> warnings) {
    return resources.stream()
        .flatMap(
            one ->
                Stream.ofNullable(one.getStatus())
                    .flatMap(status -> Stream.ofNullable(warnings.apply(status)))
                    .flatMap(List::stream)
                    .map(w -> new ResourceWarning(one.getKind(), one.getMetadata().getName(), w)));
  }

  String text() {
    return "%s %s, %s: %s".formatted(kind, name, warning.reason(), warning.message());
  }
}
