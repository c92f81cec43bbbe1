package dev.mainstay.operator.endpoint.service;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One EndpointSlice of the Service.
 *
 * @param owner the ControlPlaneEndpoint that its label names. An API server that writes the slice
 *     removes the label
 * @param virtual whether Mainstay wrote a virtual IP into it
 * @param family of the addresses that it takes; that cannot be changed
 */
public record Slice(Destination to, @Nullable String owner, boolean virtual, Family family) {
  /** Name of the Service, of its Endpoints, and of the slice that API servers write. */
  public static final String MAIN = "kubernetes";

  /**
   * Name of a second slice with the virtual IP. The last API server that writes the main slice
   * empties it when it stops, possibly while the operator's leader depends on that server.
   * kube-proxy merges all slices of a Service, so pods keep a way to the API.
   */
  public static final String BRIDGE = "kubernetes-mainstay";

  public static final Slice MISSING = missing(Family.IPV4);

  /** A slice that does not exist yet, of a Service of this family. */
  public static Slice missing(Family family) {
    return new Slice(Destination.NONE, null, false, family);
  }

  /** Reads the object. */
  public static Slice of(EndpointSlice slice) {
    List<String> addresses =
        Stream.ofNullable(slice.getEndpoints())
            .flatMap(List::stream)
            .flatMap(endpoint -> endpoint.getAddresses().stream())
            .toList();
    int port =
        Stream.ofNullable(slice.getPorts())
            .flatMap(List::stream)
            .map(EndpointPort::getPort)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(0);
    ObjectMeta metadata = Objects.requireNonNullElseGet(slice.getMetadata(), ObjectMeta::new);
    return new Slice(
        new Destination(IpAddress.parseAll(addresses), port),
        metadata.getLabels().get(Labels.ENDPOINT),
        metadata.getAnnotations().containsKey(Labels.ADDRESSES),
        "IPv6".equals(slice.getAddressType()) ? Family.IPV6 : Family.IPV4);
  }

  /** Whether its label names this ControlPlaneEndpoint. */
  public boolean belongsTo(String endpoint) {
    return endpoint.equals(owner);
  }
}
