package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Settings that only the provider KubeVip has. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KubeVip(
    @Default("{\"durationSeconds\": 15}")
        @JsonPropertyDescription(
            "Leader election settings. Each network has a Lease, whose holder holds that"
                + " network's virtual IPs.")
        Lease lease,
    @JsonPropertyDescription(
            "Enables BGP mode: every node holds all virtual IPs and announces them to its"
                + " routers. Leases are not used. Adding or removing it is not applied while an"
                + " address is served.")
        @Nullable Bgp bgp) {
  public static final KubeVip DEFAULT = new KubeVip(Lease.DEFAULT, null);

  public KubeVip {
    lease = lease == null ? Lease.DEFAULT : lease;
  }

  /**
   * Times of the leader election. kube-vip does not check them, and its client library ends the
   * process if they break these rules.
   */
  @ValidationRule(
      value = "self.durationSeconds > self.renewDeadlineSeconds",
      fieldPath = ".renewDeadlineSeconds",
      message =
          "spec.kubeVip.lease.renewDeadlineSeconds must be less than durationSeconds, or two nodes"
              + " could have the address. Set for example 10 and 15.")
  @ValidationRule(
      value = "self.renewDeadlineSeconds * 10 > self.retryPeriodSeconds * 12",
      fieldPath = ".retryPeriodSeconds",
      message =
          "spec.kubeVip.lease.retryPeriodSeconds must be less than renewDeadlineSeconds"
              + " divided by 1.2, or a failed renewal could not be retried. Set for example 2 and"
              + " 10.")
  public record Lease(
      @Default("15")
          @Min(3)
          @Max(300)
          @JsonPropertyDescription(
              "Seconds after which another node takes over from a holder that has not renewed"
                  + " the Lease.")
          int durationSeconds,
      @Default("10")
          @Min(2)
          @Max(299)
          @JsonPropertyDescription(
              "Seconds after which a holder that cannot reach an API server releases its"
                  + " addresses.")
          int renewDeadlineSeconds,
      @Default("2")
          @Min(1)
          @Max(10)
          @JsonPropertyDescription("Seconds between attempts to acquire or renew the Lease.")
          int retryPeriodSeconds) {
    static final Lease DEFAULT = new Lease(15, 10, 2);

    public Lease {
      durationSeconds = durationSeconds == 0 ? 15 : durationSeconds;
      renewDeadlineSeconds = renewDeadlineSeconds == 0 ? 10 : renewDeadlineSeconds;
      retryPeriodSeconds = retryPeriodSeconds == 0 ? 2 : retryPeriodSeconds;
    }
  }

  /** How the nodes announce the virtual IPs. */
  @SchemaCustomizer(value = ListMap.class, input = "peers=address")
  public record Bgp(
      @Required
          @Min(1)
          @Max(4294967295L)
          @JsonPropertyDescription("Autonomous system number (ASN) of the nodes.")
          long asn,
      @Required
          @Size(min = 1, max = 8)
          @JsonPropertyDescription("Routers to which every node announces the virtual IPs.")
          List<Peer> peers,
      @Default("9")
          @Min(3)
          @Max(300)
          @JsonPropertyDescription(
              "BGP hold time: seconds after which a router stops using an unresponsive node."
                  + " The router may choose a shorter time.")
          int holdTimeSeconds) {
    public Bgp {
      peers = peers == null ? List.of() : List.copyOf(peers);
      holdTimeSeconds = holdTimeSeconds == 0 ? 9 : holdTimeSeconds;
    }
  }

  /** A router. */
  @ValidationRule(
      value = "isIP(self.address) && ip(self.address).family() == 4",
      fieldPath = ".address",
      message = "the address of a BGP peer is not an IPv4 address. Set that of the router.",
      messageExpression =
          "'the address of a BGP peer is not an IPv4 address: ' + ("
              + Texts.ADDRESS_MISTAKES
              + "'set that of the router.')")
  @ValidationRule(
      value = "!has(self.passwordSecret) || !self.passwordSecret.contains('/')",
      fieldPath = ".passwordSecret",
      message = Texts.SECRET_WITH_NAMESPACE)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Peer(
      @Required
          @Size(min = 7, max = Texts.TYPED_ADDRESS)
          @Pattern("^[0-9.]+$")
          @JsonPropertyDescription("IPv4 address of the router. It has to listen on port 179.")
          String address,
      @Required
          @Min(1)
          @Max(4294967295L)
          @JsonPropertyDescription("Autonomous system number (ASN) of the router.")
          long asn,
      @Default("false")
          @JsonPropertyDescription("Whether other routers are between the nodes and this one.")
          boolean multihop,
      @Size(min = 1, max = 253)
          @Pattern("^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$")
          @JsonPropertyDescription(
              "Secret in the operator's namespace whose key password has the password of the"
                  + " session: letters, digits, dots, hyphens and underscores.")
          @Nullable String passwordSecret) {}
}
