package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Desired state of the address in front of the API servers.
 *
 * <p>The constructors never throw. If they did, one invalid stored object would make the list
 * request fail, and with it the informer. The schema checks the bounds.
 *
 * <p>No rule freezes a field. Whether an edit hurts depends on the data plane, which may be older
 * than the resource and its status, so the operator decides that.
 */
@ValidationRule(
    value = "self.port < 30000 || self.port > 60999",
    fieldPath = ".port",
    message =
        "spec.port is in the range 30000-60999, used by node ports and outgoing connections."
            + " Set a port outside it, for example 8443.")
@ValidationRule(
    value = "self.port >= 1024",
    fieldPath = ".port",
    message =
        "spec.port is below 1024, and HAProxy runs without the permission to bind such a"
            + " port. Set a higher one, for example 8443.")
@ValidationRule(
    value = "self.port < 9430 || self.port > 9519",
    fieldPath = ".port",
    message =
        "spec.port is in the range 9430-9519, which Mainstay itself uses (docs/ports.md). Set"
            + " a port outside it, for example 8443.")
@SchemaCustomizer(value = ListMap.class, input = "virtualIPs=address")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ControlPlaneEndpointSpec(
    @Required
        @Size(min = 1, max = 8)
        @JsonProperty("virtualIPs")
        @JsonPropertyDescription(
            "Virtual IPs (VIPs) that fail over between the control-plane nodes.")
        List<VirtualIP> virtualIPs,
    @Default("6443")
        @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
            "Port that clients use with each virtual IP. Either that of the API servers, or one"
                + " that is free on every node of nodeSelector."
                + Texts.HELD_BACK)
        int port,
    @Default("HAProxyKeepalived")
        @JsonPropertyDescription(
            "Provider that moves the virtual IPs between the nodes. HAProxyKeepalived:"
                + " keepalived, within a fraction of a second and without the API. KubeVip:"
                + " kube-vip by a Lease, which takes many seconds and needs etcd's quorum, or by"
                + " BGP. HAProxy is the load balancer in every case. Can be changed while the"
                + " addresses are in use, but not from or to BGP.")
        Provider provider,
    @JsonPropertyDescription(
            "Nodes that may hold the virtual IPs and run an API server. Defaults to all nodes"
                + " with the label node-role.kubernetes.io/control-plane, whatever its value. While"
                + " an address is served, a change that removes a node or adds a worker is not"
                + " applied.")
        @Nullable NodeSelector nodeSelector,
    @Default("{\"profile\": \"Balanced\"}")
        @JsonPropertyDescription("Failover settings of the virtual IPs.")
        Failover failover,
    @Default("{\"path\": \"/readyz\"}")
        @JsonPropertyDescription("HAProxy's health check of the API servers.")
        HealthCheck healthCheck,
    @Default("{\"algorithm\": \"LeastConnections\"}")
        @JsonPropertyDescription("How HAProxy balances connections across the API servers.")
        LoadBalancer loadBalancer,
    @Default("{\"virtualRouterId\": 51}")
        @JsonPropertyDescription("Settings for the HAProxyKeepalived provider.")
        HAProxyKeepalived haproxyKeepalived,
    @Default("{\"lease\": {\"durationSeconds\": 15}}")
        @JsonPropertyDescription("Settings for the KubeVip provider.")
        KubeVip kubeVip,
    @Default("Orphan")
        @JsonPropertyDescription(
            "What deleting this resource does to the virtual IPs. Orphan: they keep working,"
                + " and a recreated resource adopts them. Delete: the data plane and the addresses"
                + " are removed.")
        DeletionPolicy deletionPolicy,
    @Default("false")
        @JsonPropertyDescription(
            "Pauses reconciliation: the operator updates only the status. The data plane"
                + " keeps running, and the virtual IPs still fail over. A deletion waits until the"
                + " pause ends.")
        boolean paused,
    // No default: an API server with the CRD of an older release refuses an apply with this field.
    @JsonPropertyDescription(
            "Where the Service default/kubernetes routes the traffic of pods. APIServers (the"
                + " default): to the API servers directly. VirtualIP: to the first virtual IP of"
                + " the Service's address family, so that pods get the failover, too. That needs"
                + " the chart value kubernetesService.enabled, and --endpoint-reconciler-type=none"
                + " on every API server. Only the oldest resource with VirtualIP takes effect.")
        @Nullable KubernetesService kubernetesService) {

  public ControlPlaneEndpointSpec {
    virtualIPs = virtualIPs == null ? List.of() : List.copyOf(virtualIPs);
    port = port == 0 ? 6443 : port;
    provider = provider == null ? Provider.HAProxyKeepalived : provider;
    failover = failover == null ? Failover.DEFAULT : failover;
    healthCheck = healthCheck == null ? HealthCheck.DEFAULT : healthCheck;
    loadBalancer = loadBalancer == null ? LoadBalancer.DEFAULT : loadBalancer;
    haproxyKeepalived = haproxyKeepalived == null ? HAProxyKeepalived.DEFAULT : haproxyKeepalived;
    kubeVip = kubeVip == null ? KubeVip.DEFAULT : kubeVip;
    deletionPolicy = deletionPolicy == null ? DeletionPolicy.Orphan : deletionPolicy;
  }

  /**
   * Labels of the nodes that may hold the virtual IPs. Empty if there is no selector. This means
   * all nodes with the control-plane label; its value is empty with kubeadm and "true" with k3s and
   * RKE2.
   */
  public Map<String, String> nodeLabels() {
    return NodeSelector.labels(nodeSelector);
  }

  /** The virtual IPs, in the order of the spec. */
  public List<String> addresses() {
    return virtualIPs.stream().map(VirtualIP::address).toList();
  }

  /**
   * Whether the nodes announce the virtual IPs by BGP. Then every node has all of them, and they
   * are outside the nodes' subnets.
   */
  public boolean routed() {
    return provider == Provider.KubeVip && kubeVip.bgp() != null;
  }

  /** The paths of the fields that are set, although only the other provider reads them. */
  public List<String> fieldsOfTheOtherProvider() {
    if (provider != Provider.KubeVip) {
      return kubeVip.equals(KubeVip.DEFAULT) ? List.of() : List.of("spec.kubeVip");
    }
    List<String> fields = new ArrayList<>();
    if (haproxyKeepalived.virtualRouterId() != HAProxyKeepalived.DEFAULT.virtualRouterId()) {
      fields.add("spec.haproxyKeepalived.virtualRouterId");
    }
    if (failover.profile() != Failover.DEFAULT.profile()) {
      fields.add("spec.failover.profile");
    }
    if (failover.preempt()) {
      fields.add("spec.failover.preempt");
    }
    for (int i = 0; i < virtualIPs.size(); i++) {
      if (virtualIPs.get(i).preferredNode() != null) {
        fields.add("spec.virtualIPs[%d].preferredNode".formatted(i));
      }
    }
    return List.copyOf(fields);
  }

  /** Whether the Service {@code default/kubernetes} should lead to a virtual IP. */
  public boolean servesKubernetesService() {
    return kubernetesService == KubernetesService.VirtualIP;
  }

  /** Where the Service {@code default/kubernetes} sends pods. */
  public enum KubernetesService {
    APIServers,
    VirtualIP
  }

  /** The data plane that owns the virtual IPs. */
  public enum Provider {
    HAProxyKeepalived,
    KubeVip
  }

  /** Whether the data plane stays when the resource is deleted. */
  public enum DeletionPolicy {
    Orphan,
    Delete
  }

  /** When and how fast another node takes a virtual IP. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Failover(
      @Default("Balanced")
          @JsonPropertyDescription(
              "Interval of the VRRP advertisements, from which all other timings are derived:"
                  + " Fast 50 ms, Balanced 100 ms, Relaxed 1 s. Failover takes three to four"
                  + " intervals. Fast requires a network and nodes that never stall for 100 ms.")
          Profile profile,
      @Default("false")
          @JsonPropertyDescription(
              "Whether a node with a higher priority takes a virtual IP back once it has been"
                  + " healthy for 30 s. Every move resets the connections, so the default is false.")
          boolean preempt,
      @Default("true")
          @JsonPropertyDescription(
              "Whether a node that still runs but cannot serve clients, for example behind a"
                  + " firewall, releases the virtual IPs to the other nodes. Needs three nodes and"
                  + " the provider HAProxyKeepalived: docs/failover.md#partial-failures. With any provider,"
                  + " false also stops avoiding an API server with a bad certificate or a slow"
                  + " etcd member.")
          @Nullable Boolean detectPartialFailures) {
    static final Failover DEFAULT = new Failover(Profile.Balanced, false, null);

    public Failover {
      profile = profile == null ? Profile.Balanced : profile;
    }

    /** With the default. The field itself stays absent, so that an older CRD accepts the object. */
    public boolean detectsPartialFailures() {
      return detectPartialFailures == null || detectPartialFailures;
    }
  }

  /** How often the holder of a virtual IP sends VRRP advertisements. */
  public enum Profile {
    Fast,
    Balanced,
    Relaxed
  }
}
