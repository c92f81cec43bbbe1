package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec.Profile;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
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
@SchemaCustomizer(value = AllowExpressions.class, input = "nodeSelector")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AddressPoolSpec(
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Free IPv4 or IPv6 addresses of the nodes' subnets. Ranges may have any size; all pools"
                + " together give 192 addresses. Each entry is an"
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
            "Nodes that may hold the addresses; workers too. Without it, all nodes. The pool"
                + " chooses at most 8 of them. With"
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
        Failover failover,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        @JsonPropertyDescription(
            "Whether Services of different namespaces share an address if they have the same"
                + " sharing key, as with MetalLB. Off by default, because whoever knows a key can then"
                + " take the free ports of that address.")
        boolean shareAcrossNamespaces) {
  public AddressPoolSpec {
    addresses = addresses == null ? List.of() : List.copyOf(addresses);
    namespaces = namespaces == null ? List.of() : List.copyOf(namespaces);
    autoAssign = autoAssign == null || autoAssign;
    failover = failover == null ? new Failover(Profile.Balanced) : failover;
  }

  /** A pool whose addresses are shared only within a namespace. */
  public AddressPoolSpec(
      List<String> addresses,
      @Nullable String controlPlaneEndpoint,
      @Nullable String iface,
      @Nullable NodeSelector nodeSelector,
      List<String> namespaces,
      Boolean autoAssign,
      Failover failover) {
    this(
        addresses,
        controlPlaneEndpoint,
        iface,
        nodeSelector,
        namespaces,
        autoAssign,
        failover,
        false);
  }

  /** How fast another node takes an address. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Failover(
      @Default("Balanced")
          @JsonPropertyDescription(
              "Interval of the VRRP advertisements: Fast 50 ms, Balanced 100 ms, Relaxed 1 s. A dead"
                  + " node is replaced after three to four of them.")
          Profile profile,
      @Default("true")
          @JsonPropertyDescription(
              "Whether a node leaves its addresses to the others while it receives no packet from them, although they are on the network.")
          @Nullable Boolean detectPartialFailures) {
    public Failover {
      profile = profile == null ? Profile.Balanced : profile;
    }

    /** With the detection of partial failures. */
    public Failover(Profile profile) {
      this(profile, null);
    }

    /** With the default. The field itself stays absent, so that an older CRD accepts the object. */
    public boolean detectsPartialFailures() {
      return detectPartialFailures == null || detectPartialFailures;
    }
  }

  /** Whether a node with these labels may hold the addresses. */
  public boolean selects(Map<String, String> labels) {
    return nodeSelector == null || nodeSelector.matches(labels);
  }

  /** The selector's {@code matchLabels}; {@link #selects} also applies its expressions. */
  public Map<String, String> nodeLabels() {
    return NodeSelector.labels(nodeSelector);
  }

  /** Whether a Service of this namespace may get an address. */
  public boolean admits(String namespace) {
    return namespaces.isEmpty() || namespaces.contains(namespace);
  }
}
