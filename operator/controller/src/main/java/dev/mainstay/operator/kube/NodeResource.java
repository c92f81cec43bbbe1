package dev.mainstay.operator.kube;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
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
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What Mainstay keeps of a Node. Its kubelet writes labels and addresses, so they have limits. */
@Group("")
@Version("v1")
@Kind("Node")
@Plural("nodes")
public final class NodeResource extends PartialResource {
  static final int MAX_LABELS = 1000;
  static final int MAX_ADDRESSES = 256;

  /** That of a DNS name. */
  static final int MAX_ADDRESS_LENGTH = 253;

  private final boolean oversized;
  private final Node node;
  private final @Nullable String resourceVersion;

  @JsonCreator
  NodeResource(
      @JsonProperty("metadata") Metadata metadata,
      @JsonProperty("spec") @Nullable Spec spec,
      @JsonProperty("status") @Nullable Status status) {
    List<Address> listed = status == null ? List.of() : orEmpty(status.addresses);
    List<Address> addresses =
        listed.stream()
            .filter(a -> a.address.length() <= MAX_ADDRESS_LENGTH)
            .limit(MAX_ADDRESSES)
            .toList();
    NodeLabels labels = Objects.requireNonNullElseGet(metadata.labels, NodeLabels::new);
    oversized = labels.cut || addresses.size() < listed.size();
    resourceVersion = metadata.resourceVersion;
    node =
        new Node(
            metadata.name == null ? "" : metadata.name, // a bookmark event has no name
            labels.kept,
            internalIps(addresses),
            addresses.stream().map(Address::address).toList(),
            spec == null ? List.of() : IpPrefix.parseAll(orEmpty(spec.podCIDRs)),
            spec != null && spec.unschedulable,
            isTrue(status, "Ready"),
            isTrue(status, "NetworkUnavailable"),
            conditions(status).anyMatch(Condition::awaitsPodNetwork),
            isTrue(status, "DiskPressure") || isTrue(status, "PIDPressure"));
  }

  private static boolean isTrue(@Nullable Status status, String condition) {
    return conditions(status).anyMatch(c -> c.is(condition, "True"));
  }

  private static Stream<Condition> conditions(@Nullable Status status) {
    return status == null ? Stream.of() : orEmpty(status.conditions).stream();
  }

  /** Whether labels or addresses were left out. */
  boolean oversized() {
    return oversized;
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

  private static List<IpAddress> internalIps(List<Address> addresses) {
    Map<Family, IpAddress> first = new LinkedHashMap<>();
    addresses.stream()
        .filter(a -> a.type.equals("InternalIP"))
        .flatMap(a -> IpAddress.parse(a.address).stream())
        .forEach(address -> first.putIfAbsent(address.family(), address));
    return List.copyOf(first.values());
  }

  static final class NodeLabels {
    private final Map<String, String> kept = new HashMap<>();
    private boolean cut;

    @JsonAnySetter
    void add(String key, String value) {
      // A kubelet cannot set these, and must not be able to push them out.
      boolean restricted =
          key.startsWith("node-role.kubernetes.io/")
              || key.contains("node-restriction.kubernetes.io/");
      if (restricted || kept.size() < MAX_LABELS) {
        // Thousands of Nodes share a few label values, so each text is kept once.
        kept.put(key.intern(), value.intern());
      } else {
        cut = true;
      }
    }
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Metadata(
      @Nullable String name, @Nullable String resourceVersion, @Nullable NodeLabels labels) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Spec(@Nullable List<String> podCIDRs, boolean unschedulable) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Status(@Nullable List<Address> addresses, @Nullable List<Condition> conditions) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Address(String type, String address) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Condition(String type, String status, @Nullable String message) {
    boolean is(String wantedType, String wantedStatus) {
      return wantedType.equals(type) && wantedStatus.equals(status);
    }

    /** The kubelet has one reason for all causes. With several, its message begins with "[". */
    boolean awaitsPodNetwork() {
      return is("Ready", "False")
          && message != null
          && message.startsWith("container runtime network not ready");
    }
  }
}
