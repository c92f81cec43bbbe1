package dev.mainstay.operator.pool.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ports that no Service may have on the virtual IP of an endpoint. */
public record ReservedPorts(List<Span> spans) {
  private static final List<Span> ALWAYS =
      List.of(
          new Span(22, 22), // SSH
          new Span(2379, 2381), // etcd
          new Span(6443, 6443),
          new Span(9345, 9345), // where RKE2's nodes register
          new Span(9430, PortSlot.HIGHEST_PORT),
          new Span(10248, 10259)); // kubelet, kube-proxy, controller manager and scheduler

  /** Both ends belong to it. */
  public record Span(int first, int last) {
    @Override
    public String toString() {
      return first == last ? Integer.toString(first) : first + "-" + last;
    }
  }

  static ReservedPorts of(ControlPlaneEndpoint endpoint, Cluster cluster) {
    // While an edit of the port is held back, only the status has the one that clients use.
    Optional<Integer> served =
        Optional.ofNullable(endpoint.getStatus())
            .map(ControlPlaneEndpointStatus::endpoint)
            .map(url -> url.substring(url.lastIndexOf(':') + 1))
            .filter(port -> port.matches("\\d{1,5}"))
            .map(Integer::valueOf);
    var always = new ReservedPorts(ALWAYS);
    Stream<Span> more =
        Stream.concat(
                Stream.of(endpoint.getSpec().port(), cluster.apiPort(), cluster.pagePort()),
                served.stream())
            .distinct()
            .filter(port -> !always.has(port))
            .map(port -> new Span(port, port));
    return new ReservedPorts(
        Stream.concat(ALWAYS.stream(), more).sorted(Comparator.comparingInt(Span::first)).toList());
  }

  public boolean has(int port) {
    return spans.stream().anyMatch(span -> span.first <= port && port <= span.last);
  }

  /** The admission policy of the chart reads this form from a condition of the Service. */
  @Override
  public String toString() {
    return spans.stream().map(Span::toString).collect(Collectors.joining(","));
  }
}
