package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.service.KeptPort;
import dev.mainstay.operator.endpoint.service.Slice;
import dev.mainstay.operator.kube.ServiceRanges;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Facts about the cluster that hardly ever change. They are read again after five minutes. */
public final class ClusterFacts {
  private static final Duration KEPT = Duration.ofMinutes(5);

  private final KubernetesClient client;
  private final LongSupplier nanos;
  private @Nullable Facts facts;
  private long readAt;

  public ClusterFacts(KubernetesClient client, LongSupplier nanos) {
    this.client = client;
    this.nanos = nanos;
  }

  record Facts(int apiPort, List<IpAddress> apiServers, List<IpPrefix> serviceRanges) {}

  /** Throws if they cannot be read. */
  synchronized Facts now(Supplier<Optional<KeptPort>> kept) {
    Facts known = facts;
    if (known == null || nanos.getAsLong() - readAt > KEPT.toNanos()) {
      Optional<KeptPort> port = kept.get();
      Slice slice = ServiceStore.named(client, Slice.MAIN).orElse(Slice.MISSING);
      List<IpAddress> servers = slice.virtual() ? List.of() : slice.to().addresses();
      known = new Facts(apiPort(slice, port), servers, ServiceRanges.read(client));
      facts = known;
      readAt = nanos.getAsLong();
    }
    return known;
  }

  private int apiPort(Slice slice, Optional<KeptPort> kept) {
    return KeptPort.apiPort(slice, kept)
        .or(() -> Optional.ofNullable(facts).map(Facts::apiPort))
        .or(this::targetPort)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "neither Service default/kubernetes nor its EndpointSlice names the port of the"
                        + " API servers; is an API server registered?"));
  }

  /** The last choice, because no API server updates it, and the role edit may change it. */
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
}
