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
            + " spec.controlPlaneEndpoint. For both, create two pools.")
@ValidationRule(
    value = "has(self.addresses) == has(oldSelf.addresses)",
    message =
        "a pool cannot change between spec.addresses and spec.controlPlaneEndpoint. Create"
            + " another pool.")
@ValidationRule(
    value = "!has(self.interface) || self.interface != 'lo'",
    message =
        "interface lo reaches no other node. Specify the interface of the nodes' subnet, or"
            + " omit the field.")
@SchemaCustomizer(value = AllowExpressions.class, input = "nodeSelector")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AddressPoolSpec(
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "Free IPv4 or IPv6 addresses of the nodes' subnets. Ranges may have any size; all"
                + " pools together assign at most 192 addresses. Each entry is an address, a range"
                + " like 192.0.2.200-192.0.2.231, or a prefix like 2001:db8::200/123. A Service"
                + " keeps an address that is removed from this list.")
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
            "Network interface that carries the addresses on every node. Defaults to the"
                + " interface whose subnet contains the address.")
        @Nullable String iface,
    @JsonPropertyDescription(
            "Selects the nodes that may hold the addresses, including workers. Defaults to"
                + " all nodes. The pool uses at most 8 of them. With controlPlaneEndpoint, that"
                + " endpoint's nodes are used.")
        @Nullable NodeSelector nodeSelector,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Namespaces whose Services may get an address. Defaults to all namespaces. A"
                + " Service that has an address keeps it.")
        List<@Size(min = 1, max = 63) @Pattern("^[a-z0-9]([a-z0-9-]*[a-z0-9])?$") String>
            namespaces,
    @Default("true")
        @JsonPropertyDescription(
            "Whether this pool assigns addresses to Services that request no specific pool or"
                + " address.")
        Boolean autoAssign,
    @Default("{\"profile\": \"Balanced\"}")
        @JsonPropertyDescription("Failover settings of the pool's addresses.")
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
    failover = failover == null ? new Failover(Profile.Balanced, null) : failover;
  }

  /** How fast another node takes an address. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Failover(
      @Default("Balanced")
          @JsonPropertyDescription(
              "Interval of the VRRP advertisements: Fast 50 ms, Balanced 100 ms, Relaxed 1 s."
                  + " Failover takes three to four intervals.")
          Profile profile,
      @Default("true")
          @JsonPropertyDescription(
              "Whether a node releases its addresses while it receives no packets from the"
                  + " other nodes, although they are on the network.")
          @Nullable Boolean detectPartialFailures) {
    public Failover {
      profile = profile == null ? Profile.Balanced : profile;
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
