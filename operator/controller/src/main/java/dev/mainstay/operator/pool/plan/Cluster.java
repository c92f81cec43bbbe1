package dev.mainstay.operator.pool.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.VirtualIPStatus;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the pools have to know about the rest of the cluster.
 *
 * @param virtualIps by address, the endpoint whose nodes are told to serve it, even a deleted one
 * @param routerIds that these nodes use
 * @param guarded whether the admission policy for reserved ports is in force; read only if a pool
 *     needs it
 * @param ipvs whether kube-proxy's configuration says so; read likewise
 * @param pagePort of the operator's replicas
 * @param localPods by namespace/name, the pods of the Services with the policy Local
 */
public record Cluster(
    List<Node> nodes,
    List<ControlPlaneEndpoint> endpoints,
    Map<IpAddress, String> virtualIps,
    Set<Integer> routerIds,
    List<IpPrefix> serviceRanges,
    boolean guarded,
    boolean ipvs,
    int apiPort,
    int pagePort,
    Map<String, ServicePods> localPods) {
  /** Of a Service with the policy Local; without nodes if its pods are not known. */
  public ServicePods pods(String namespace, String name) {
    return localPods.getOrDefault(namespace + "/" + name, new ServicePods(Set.of(), Set.of()));
  }

  /** The nodes that the pool's selector matches, or that of its endpoint. */
  List<Node> matching(Pool pool) {
    if (pool.borrows()) {
      var labels = endpoint(pool).map(endpoint -> endpoint.getSpec().nodeLabels());
      return nodes.stream().filter(node -> labels.filter(node::matches).isPresent()).toList();
    }
    return nodes.stream().filter(node -> pool.spec().selects(node.labels())).toList();
  }

  /** The endpoint whose virtual IPs the pool offers. */
  public Optional<ControlPlaneEndpoint> endpoint(Pool pool) {
    return endpoints.stream()
        .filter(e -> e.getMetadata().getName().equals(pool.spec().controlPlaneEndpoint()))
        .findFirst();
  }

  public static List<VirtualIPStatus> served(ControlPlaneEndpoint endpoint) {
    return Optional.ofNullable(endpoint.getStatus())
        .map(ControlPlaneEndpointStatus::virtualIPs)
        .orElse(List.of());
  }

  /** Those of the spec, and those that are still served while an edit is held back. */
  static List<IpAddress> addresses(ControlPlaneEndpoint endpoint) {
    return IpAddress.parseAll(
            Stream.concat(
                    endpoint.getSpec().addresses().stream(),
                    served(endpoint).stream().map(VirtualIPStatus::address))
                .filter(Objects::nonNull)
                .toList())
        .stream()
        .distinct()
        .toList();
  }
}
