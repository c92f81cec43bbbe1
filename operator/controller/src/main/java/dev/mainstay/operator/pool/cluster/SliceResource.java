package dev.mainstay.operator.pool.cluster;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.mainstay.operator.kube.PartialResource;
import dev.mainstay.operator.pool.plan.ServicePods;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What Mainstay keeps of an EndpointSlice: its Service, and the nodes that have pods. */
@Group("discovery.k8s.io")
@Version("v1")
@Kind("EndpointSlice")
@Plural("endpointslices")
final class SliceResource extends PartialResource implements Namespaced {
  static final String SERVICE = "kubernetes.io/service-name";

  /** The watch of the Nodes may be behind that of the slices. */
  private static final int MAX_UNKNOWN_NODES = 8;

  private final Metadata metadata;
  private final ServicePods pods;

  @JsonCreator
  SliceResource(
      @JsonProperty("metadata") Metadata metadata,
      @JsonProperty("endpoints") @Nullable List<ServicePods.Endpoint> endpoints) {
    this(metadata, ServicePods.of(orEmpty(endpoints)));
  }

  private SliceResource(Metadata metadata, ServicePods pods) {
    this.metadata = metadata;
    this.pods = pods;
  }

  /** As namespace/name. */
  String service() {
    return metadata.namespace + "/" + (metadata.labels == null ? "" : metadata.labels.service);
  }

  ServicePods pods() {
    return pods;
  }

  /** Kubernetes does not check that the nodes of a slice exist, and allows a thousand. */
  SliceResource on(Predicate<String> isNode) {
    return new SliceResource(
        metadata,
        new ServicePods(existing(pods.ready(), isNode), existing(pods.serving(), isNode)));
  }

  private static Set<String> existing(Set<String> names, Predicate<String> isNode) {
    return Stream.concat(
            names.stream().filter(isNode.negate()).limit(MAX_UNKNOWN_NODES),
            names.stream().filter(isNode))
        .map(String::intern)
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public ObjectMeta getMetadata() {
    return new ObjectMetaBuilder()
        .withNamespace(metadata.namespace)
        .withName(metadata.name)
        .withResourceVersion(metadata.resourceVersion)
        .build();
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Metadata(
      @Nullable String namespace,
      @Nullable String name,
      @Nullable String resourceVersion,
      @Nullable Owner labels) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Owner(@JsonProperty(SERVICE) @Nullable String service) {}
}
