package dev.mainstay.operator.kube;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.stream.Stream;

/** Reads the CIDRs of the Services. */
public final class ServiceRanges {
  private static final ResourceDefinitionContext KIND =
      new ResourceDefinitionContext.Builder()
          .withGroup("networking.k8s.io")
          .withVersion("v1")
          .withKind("ServiceCIDR")
          .withPlural("servicecidrs")
          .withNamespaced(false)
          .build();

  private ServiceRanges() {}

  /**
   * Clusters before 1.33 do not publish them. For those, the list has only the address of the API
   * servers' own Service.
   */
  public static List<IpPrefix> read(KubernetesClient client) {
    try {
      return client.genericKubernetesResources(KIND).list().getItems().stream()
          .flatMap(ServiceRanges::cidrs)
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return apiService(client);
      }
      throw e;
    }
  }

  private static List<IpPrefix> apiService(KubernetesClient client) {
    Service service = client.services().inNamespace("default").withName("kubernetes").get();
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
