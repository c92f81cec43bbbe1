package dev.mainstay.operator.kube;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A v1 Node as the client parses it. Fields that are not declared here are skipped and take no
 * memory.
 */
// Not chosen by kind, because the items of a list have none.
@JsonDeserialize(using = JsonDeserializer.None.class)
@Group("")
@Version("v1")
@Kind("Node")
@Plural("nodes")
@JsonIgnoreProperties(ignoreUnknown = true)
public final class NodeResource implements HasMetadata {
  private final Node node;
  private final @Nullable String resourceVersion;

  @JsonCreator
  NodeResource(
      @JsonProperty("metadata") Metadata metadata,
      @JsonProperty("spec") @Nullable Spec spec,
      @JsonProperty("status") @Nullable Status status) {
    List<Address> addresses = status == null ? List.of() : orEmpty(status.addresses);
    resourceVersion = metadata.resourceVersion;
    node =
        new Node(
            metadata.name == null ? "" : metadata.name, // a bookmark event has no name
            shared(metadata.labels),
            internalIps(addresses),
            addresses.stream().map(Address::address).toList(),
            spec == null ? List.of() : IpPrefix.parseAll(orEmpty(spec.podCIDRs)),
            spec != null && spec.unschedulable,
            isTrue(status, "Ready"),
            isTrue(status, "NetworkUnavailable"));
  }

  private static boolean isTrue(@Nullable Status status, String condition) {
    return status != null && orEmpty(status.conditions).contains(new Condition(condition, "True"));
  }

  Node node() {
    return node;
  }

  /** Only the fields that the client's cache needs. */
  @Override
  public ObjectMeta getMetadata() {
    return new ObjectMetaBuilder()
        .withName(node.name())
        .withResourceVersion(resourceVersion)
        .build();
  }

  @Override
  public void setMetadata(ObjectMeta metadata) {
    throw new UnsupportedOperationException("Nodes are only read");
  }

  /** Does nothing. The client sets v1 on every listed object, and this class always has it. */
  @Override
  public void setApiVersion(String version) {}

  private static List<IpAddress> internalIps(List<Address> addresses) {
    Map<Family, IpAddress> first = new LinkedHashMap<>();
    addresses.stream()
        .filter(a -> a.type.equals("InternalIP"))
        .flatMap(a -> IpAddress.parse(a.address).stream())
        .forEach(address -> first.putIfAbsent(address.family(), address));
    return List.copyOf(first.values());
  }

  /** Thousands of Nodes share a few label values, so each text is kept once. */
  private static Map<String, String> shared(@Nullable Map<String, String> labels) {
    Map<String, String> shared = new HashMap<>();
    if (labels != null) {
      labels.forEach((key, value) -> shared.put(key.intern(), value.intern()));
    }
    return shared;
  }

  private static <T> List<T> orEmpty(@Nullable List<T> list) {
    return Optional.ofNullable(list).orElse(List.of());
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Metadata(
      @Nullable String name,
      @Nullable String resourceVersion,
      @Nullable Map<String, String> labels) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Spec(@Nullable List<String> podCIDRs, boolean unschedulable) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Status(@Nullable List<Address> addresses, @Nullable List<Condition> conditions) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Address(String type, String address) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Condition(String type, String status) {}
}
