package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.service.KeptPort;
import dev.mainstay.operator.endpoint.service.Slice;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Facts about the cluster that hardly ever change. They are read again after five minutes. */
public final class ClusterFacts {
  private static final ResourceDefinitionContext SERVICE_RANGES =
      new ResourceDefinitionContext.Builder()
          .withGroup("networking.k8s.io")
          .withVersion("v1")
          .withKind("ServiceCIDR")
          .withPlural("servicecidrs")
          .withNamespaced(false)
          .build();

  private static final Duration KEPT = Duration.ofMinutes(5);
  private static final int NOT_FOUND = 404;

  private final KubernetesClient client;
  private final LongSupplier nanos;
  private @Nullable Facts facts;
  private long readAt;

  public ClusterFacts(KubernetesClient client, LongSupplier nanos) {
    this.client = client;
    this.nanos = nanos;
  }

  /**
   * {@code serviceRanges}: CIDRs of the Services. Clusters before 1.33 do not publish them. For
   * those, the list has only the address of the API servers' own Service.
   */
  record Facts(int apiPort, List<IpPrefix> serviceRanges) {}

  /** Throws if they cannot be read. */
  synchronized Facts now(Supplier<Optional<KeptPort>> kept) {
    Facts known = facts;
    if (known == null || nanos.getAsLong() - readAt > KEPT.toNanos()) {
      known = new Facts(apiPort(kept.get()), serviceRanges());
      facts = known;
      readAt = nanos.getAsLong();
    }
    return known;
  }

  private int apiPort(Optional<KeptPort> kept) {
    return KeptPort.apiPort(ServiceStore.slices(client).stream().map(Slice::of).toList(), kept)
        .or(this::targetPort)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "neither Service default/kubernetes nor its EndpointSlice names the port of the"
                        + " API servers; is an API server registered?"));
  }

  /** The last choice, because the first API server writes it and nobody ever updates it. */
  private Optional<Integer> targetPort() {
    return Stream.ofNullable(service())
        .flatMap(service -> service.getSpec().getPorts().stream())
        .flatMap(port -> Stream.ofNullable(port.getTargetPort()))
        .flatMap(target -> Stream.ofNullable(target.getIntVal()))
        .findFirst();
  }

  private @Nullable Service service() {
    return client.services().inNamespace("default").withName("kubernetes").get();
  }

  private List<IpPrefix> serviceRanges() {
    try {
      return client.genericKubernetesResources(SERVICE_RANGES).list().getItems().stream()
          .flatMap(ClusterFacts::cidrs)
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() == NOT_FOUND) {
        return apiService();
      }
      throw e;
    }
  }

  private List<IpPrefix> apiService() {
    Service service = service();
    return service == null || service.getSpec().getClusterIPs() == null
        ? List.of()
        : IpAddress.parseAll(service.getSpec().getClusterIPs()).stream()
            .map(IpAddress::hostPrefix)
            .toList();
  }

  private static Stream<IpPrefix> cidrs(GenericKubernetesResource range) {
    Object cidrs = range.get("spec", "cidrs");
    return cidrs instanceof List<?> list
        ? list.stream().flatMap(cidr -> IpPrefix.parse(String.valueOf(cidr)).stream())
        : Stream.of();
  }
}
