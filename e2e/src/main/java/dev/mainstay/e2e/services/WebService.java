package dev.mainstay.e2e.services;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes a Service of type LoadBalancer for {@link WebPods}. */
public final class WebService {
  private final Service service;

  private WebService(String name) {
    this.service =
        new ServiceBuilder()
            .withNewMetadata()
            .withName(name)
            .endMetadata()
            .withNewSpec()
            .withType("LoadBalancer")
            .withLoadBalancerClass("mainstay.dev/vrrp")
            .withSelector(Map.of("app", "web"))
            .endSpec()
            .build();
  }

  /** With Mainstay's class and the policy Cluster, for the pods "web". It has no port yet. */
  public static WebService named(String name) {
    return new WebService(name);
  }

  public String name() {
    return service.getMetadata().getName();
  }

  public WebService tcp(int port) {
    return port("TCP", port);
  }

  public WebService udp(int port) {
    return port("UDP", port);
  }

  private WebService port(String protocol, int port) {
    service
        .getSpec()
        .getPorts()
        .add(
            new ServicePortBuilder()
                .withName(protocol.toLowerCase(Locale.ROOT) + "-" + port)
                .withProtocol(protocol)
                .withPort(port)
                .withTargetPort(new IntOrString(WebPods.PORT))
                .build());
    return this;
  }

  /** Sets externalTrafficPolicy to Local. */
  public WebService local() {
    service.getSpec().setExternalTrafficPolicy("Local");
    return this;
  }

  /** Lets each node send connections to its own pod, if it has one. */
  public WebService preferSameNode() {
    service.getSpec().setTrafficDistribution("PreferSameNode");
    return this;
  }

  /** Requires an address of each family. */
  public WebService dualStack() {
    service.getSpec().setIpFamilyPolicy("RequireDualStack");
    return this;
  }

  /** Asks for an IPv6 address only. */
  public WebService ipv6() {
    service.getSpec().getIpFamilies().add("IPv6");
    return this;
  }

  /** Selects the {@link WebPods} with this name. */
  public WebService selecting(String app) {
    service.getSpec().setSelector(Map.of("app", app));
    return this;
  }

  /** Sets another class, or none. */
  public WebService withClass(@Nullable String name) {
    service.getSpec().setLoadBalancerClass(name);
    return this;
  }

  public WebService annotated(String key, String value) {
    service.getMetadata().getAnnotations().put(key, value);
    return this;
  }

  /** Asks for this address. */
  public WebService at(String address) {
    return annotated("mainstay.dev/addresses", address);
  }

  /** Asks for an address of this pool. */
  public WebService from(String pool) {
    return annotated("mainstay.dev/pool", pool);
  }

  /** Asks for this address by {@code spec.loadBalancerIP}. */
  public WebService loadBalancerIp(String address) {
    service.getSpec().setLoadBalancerIP(address);
    return this;
  }

  /** Returns the manifest, without a namespace. It starts with a document separator. */
  public String yaml() {
    return Serialization.asYaml(service);
  }

  String yaml(String namespace) {
    return Serialization.asYaml(
        service.edit().editMetadata().withNamespace(namespace).endMetadata().build());
  }
}
