package dev.mainstay.operator.pool.cluster;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.PartialResource;
import dev.mainstay.operator.pool.assign.AddressRequest;
import dev.mainstay.operator.pool.assign.PortList;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.status.Excerpt;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What Mainstay keeps of a Service. A text or a list is cut just past its limit, so that {@link
 * AddressRequest} still sees that it is too long.
 */
@Group("")
@Version("v1")
@Kind("Service")
@Plural("services")
final class ServiceResource extends PartialResource implements Namespaced {
  private static final int MAX_MISTYPED = 4;
  private static final int MAX_SELECTOR = 512;

  private final Service service = new Service();

  @JsonCreator
  ServiceResource(
      @JsonProperty("metadata") Metadata metadata,
      @JsonProperty("spec") @Nullable Spec spec,
      @JsonProperty("status") @Nullable ServiceStatus status) {
    service.setMetadata(metadata.identity());
    service.setSpec(new ServiceSpec());
    // Only controllers may write a status, and a patch has to repeat their conditions.
    service.setStatus(status);
    if (spec != null) { // a bookmark event may have none
      service.getSpec().setType(spec.type);
      service.getSpec().setLoadBalancerClass(spec.loadBalancerClass);
      if (Request.isServed(service, true)) {
        service.getMetadata().setAnnotations(metadata.forMainstay());
        spec.copyTo(service.getSpec(), Request.hasOurAddress(service));
      }
    }
  }

  Service service() {
    return service;
  }

  @Override
  public ObjectMeta getMetadata() {
    return service.getMetadata();
  }

  private static String cut(String text) {
    return Excerpt.cut(text, AddressRequest.MAX_TEXT + 1);
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Metadata(
      @Nullable String namespace,
      @Nullable String name,
      @Nullable String uid,
      @Nullable String resourceVersion,
      @Nullable String creationTimestamp,
      @Nullable Long generation,
      @Nullable Map<String, String> annotations) {
    ObjectMeta identity() {
      return new ObjectMetaBuilder()
          .withNamespace(namespace)
          .withName(name)
          .withUid(uid)
          .withResourceVersion(resourceVersion)
          .withCreationTimestamp(creationTimestamp)
          .withGeneration(generation)
          .build();
    }

    /** The annotations that are read, and the keys of a few that may be mistyped. */
    Map<String, String> forMainstay() {
      Map<String, String> all = Objects.requireNonNullElse(annotations, Map.of());
      Map<String, String> kept = new HashMap<>();
      all.keySet().stream()
          .filter(key -> key.startsWith(Labels.MAINSTAY) && !AddressRequest.reads(key))
          .limit(MAX_MISTYPED)
          .forEach(key -> kept.put(key, ""));
      all.entrySet().stream()
          .filter(annotation -> AddressRequest.reads(annotation.getKey()))
          .forEach(annotation -> kept.put(annotation.getKey(), cut(annotation.getValue())));
      return kept;
    }
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Spec(
      @Nullable String type,
      @Nullable String loadBalancerClass,
      @Nullable String loadBalancerIP,
      @Nullable List<String> ipFamilies,
      @Nullable String ipFamilyPolicy,
      @Nullable String externalTrafficPolicy,
      @Nullable Integer healthCheckNodePort,
      @Nullable List<Port> ports,
      @Nullable Selector selector) {
    void copyTo(ServiceSpec spec, boolean allPorts) {
      spec.setLoadBalancerIP(loadBalancerIP == null ? null : cut(loadBalancerIP));
      spec.setIpFamilies(orEmpty(ipFamilies));
      spec.setIpFamilyPolicy(ipFamilyPolicy);
      spec.setExternalTrafficPolicy(externalTrafficPolicy);
      spec.setHealthCheckNodePort(healthCheckNodePort);
      spec.setPorts(
          new PortList(
                  orEmpty(ports).stream()
                      .limit(allPorts ? Long.MAX_VALUE : AddressRequest.MAX_PORTS + 1)
                      .map(p -> PortList.port(p.port, p.protocol)))
              .asSpec());
      spec.setSelector(selector == null ? Map.of() : Map.copyOf(selector.labels));
    }
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Port(int port, @Nullable String protocol) {}

  /**
   * Selectors are only compared, so a hash stands for the beginning of a long one. The API server
   * sorts the keys.
   */
  static final class Selector {
    private final Map<String, String> labels = new TreeMap<>();
    private int length;

    @JsonAnySetter
    void add(String key, String value) {
      labels.put(key, value);
      length += key.length() + value.length();
      if (length > MAX_SELECTOR) {
        String hash = ConfigHash.of(labels.toString());
        labels.clear();
        labels.put("", hash);
        length = 0;
      }
    }
  }
}
