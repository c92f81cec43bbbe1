package dev.mainstay.operator.pool;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.pool.assign.AddressRequest;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.protocol.net.IpAddress;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import io.fabric8.kubernetes.api.model.ServiceStatusBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes Services of type LoadBalancer from a few words, so that they fit into a table. */
public final class Services {
  private Services() {}

  /**
   * A Service of the namespace {@code shop} with port 80 and the policy Cluster.
   *
   * @param words what differs, such as {@code address=192.0.2.200 ports=53/UDP,443 local=web}
   */
  public static Service of(String name, String words) {
    var service = new Service();
    service.setMetadata(
        new ObjectMetaBuilder().withNamespace("shop").withName(name).withUid(name).build());
    var spec = new ServiceSpec();
    spec.setType("LoadBalancer");
    spec.setLoadBalancerClass(Request.CLASS);
    service.setSpec(spec);
    Map<String, String> annotations = service.getMetadata().getAnnotations();
    for (String word : ("ports=80 " + words).strip().split(" +", -1)) {
      String key = word.substring(0, word.indexOf('='));
      String value = word.substring(key.length() + 1);
      switch (key) {
        case "namespace" -> service.getMetadata().setNamespace(value);
        case "address" -> annotations.put(Labels.ADDRESSES, value);
        case "pool" -> annotations.put(AddressRequest.POOL, value);
        case "key" -> annotations.put(AddressRequest.SHARING_KEY, value);
        case "loadBalancerIP" -> spec.setLoadBalancerIP(value);
        case "ports" -> spec.setPorts(Stream.of(value.split(",", -1)).map(Services::port).toList());
        case "local" -> {
          spec.setExternalTrafficPolicy("Local");
          spec.setHealthCheckNodePort(31000);
          spec.setSelector(value.isEmpty() ? Map.of() : Map.of("app", value));
        }
        case "dualStack" -> {
          spec.setIpFamilyPolicy(value + "DualStack");
          spec.setIpFamilies(List.of("IPv4", "IPv6"));
        }
        case "families" -> spec.setIpFamilies(List.of(value.split(",", -1)));
        case "status" -> service.setStatus(status(List.of(IpAddress.of(value)), List.of()));
        default -> annotations.put(key, value);
      }
    }
    return service;
  }

  static ServiceStatus status(List<IpAddress> ingress, List<Condition> conditions) {
    return new ServiceStatusBuilder()
        .withConditions(conditions)
        .withNewLoadBalancer()
        .withIngress(
            ingress.stream()
                .map(ip -> new LoadBalancerIngressBuilder().withIp(ip.toString()).build())
                .toList())
        .endLoadBalancer()
        .build();
  }

  private static ServicePort port(String text) {
    String[] parts = text.split("/", -1);
    var port = new ServicePort();
    port.setPort(Integer.valueOf(parts[0]));
    port.setProtocol(parts.length > 1 ? parts[1] : null);
    return port;
  }
}
