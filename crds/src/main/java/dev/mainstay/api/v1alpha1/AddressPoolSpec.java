package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec.Profile;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of a pool, and who may hold and use them.
 *
 * <p>The constructors never throw, because one invalid stored object would make the informer fail.
 * The operator checks the ranges, because CEL cannot compare two addresses.
 */
@ValidationRule(
    value = "has(self.addresses) != has(self.controlPlaneEndpoint)",
    message =
        "set either spec.addresses, for example [192.0.2.200-192.0.2.231], or"
            + " spec.controlPlaneEndpoint. For both, make two pools.")
@ValidationRule(
    value = "has(self.addresses) == has(oldSelf.addresses)",
    message =
        "a pool cannot change between spec.addresses and spec.controlPlaneEndpoint. Make another"
            + " pool.")
@ValidationRule(
    value = "!has(self.interface) || self.interface != 'lo'",
    message =
        "interface lo reaches no other node. Name the interface of the nodes' subnet, or leave it"
            + " out.")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AddressPoolSpec(
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Free IPv4 or IPv6 addresses of the nodes' subnets, at most 64 in all. Each entry is an"
                + " address, a range like 192.0.2.200-192.0.2.231, or a prefix like 2001:db8::200/123."
                + " An address that is taken out stays with its Service.")
        List<@Size(min = 1, max = 253) String> addresses,
    @Size(min = 1, max = 40)
        @Pattern("^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$")
        @JsonPropertyDescription(
            "Name of a ControlPlaneEndpoint. The pool then offers the free ports of its virtual IPs"
                + " to Services with externalTrafficPolicy Cluster, and has no addresses of its own.")
        @Nullable String controlPlaneEndpoint,
    @JsonProperty("interface")
        @Size(min = 1, max = 15)
        @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]{0,14}$")
        @JsonPropertyDescription(
            "Network interface that carries the addresses on every node. Without it each node uses"
                + " the interface whose subnet holds the address.")
        @Nullable String iface,
    @JsonPropertyDescription(
            "Nodes that may hold the addresses, at most 8; workers too. Without it, all nodes. With"
                + " controlPlaneEndpoint, the nodes of that endpoint count.")
        @Nullable NodeSelector nodeSelector,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Namespaces whose Services may get an address. Without it, all. A Service that has an"
                + " address keeps it.")
        List<@Size(min = 1, max = 63) @Pattern("^[a-z0-9]([a-z0-9-]*[a-z0-9])?$") String>
            namespaces,
    @Default("true")
        @JsonPropertyDescription(
            "Whether a Service that asks for no pool and no address may get one from this pool.")
        Boolean autoAssign,
    @Default("{\"profile\": \"Balanced\"}")
        @JsonPropertyDescription("How fast another node takes an address.")
        Failover failover) {
  public AddressPoolSpec {
    addresses = addresses == null ? List.of() : List.copyOf(addresses);
    namespaces = namespaces == null ? List.of() : List.copyOf(namespaces);
    autoAssign = autoAssign == null || autoAssign;
    failover = failover == null ? new Failover(Profile.Balanced) : failover;
  }

  /** How fast another node takes an address. */
  public record Failover(
      @Default("Balanced")
          @JsonPropertyDescription(
              "Interval of the VRRP advertisements: Fast 50 ms, Balanced 100 ms, Relaxed 1 s. A dead"
                  + " node is replaced after three to four of them.")
          Profile profile) {
    public Failover {
      profile = profile == null ? Profile.Balanced : profile;
    }
  }

  /** Empty if there is no selector, which means all nodes. */
  public Map<String, String> nodeLabels() {
    return NodeSelector.labels(nodeSelector);
  }

  /** Whether a Service of this namespace may get an address. */
  public boolean admits(String namespace) {
    return namespaces.isEmpty() || namespaces.contains(namespace);
  }
}
