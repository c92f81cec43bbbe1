package dev.mainstay.operator.web;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An entry of {@code status.warnings} with its resource, for the metric and the status page. */
public record ResourceWarning(String kind, String name, Warning warning) {
  /** A second endpoint, which the cluster does not use, is well too. */
  private static final List<String> MUST_HOLD =
      Stream.of(
              ConditionType.READY,
              ConditionType.FAULT_TOLERANT,
              ConditionType.BACKENDS_HEALTHY,
              ConditionType.TOKENS_ACCEPTED,
              ConditionType.COLD_START_SAFE,
              ConditionType.CERTIFICATE_COVERS_ENDPOINT)
          .map(ConditionType::text)
          .toList();

  /** The page has these from its own probes, which also work without the API. */
  private static final List<String> PROBED =
      Stream.of(
              EndpointReason.NO_NODE_TO_SPARE,
              EndpointReason.SOME_DO_NOT_ANSWER,
              EndpointReason.NONE_ANSWERS)
          .map(EndpointReason::text)
          .toList();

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

  /** The faults in the endpoints' conditions that the page's probes may not see. */
  public static List<ResourceWarning> ofConditions(Collection<ControlPlaneEndpoint> endpoints) {
    return of(
            endpoints,
            status ->
                Stream.ofNullable(status.conditions())
                    .flatMap(List::stream)
                    .filter(c -> MUST_HOLD.contains(c.type()) && c.status().equals("False"))
                    .filter(c -> c.type().equals("Ready") || !PROBED.contains(c.reason()))
                    .map(c -> new Warning(c.reason(), "", c.message()))
                    .distinct()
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
