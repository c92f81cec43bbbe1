package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which etcd to watch and what is expected of it.
 *
 * <p>The constructors never throw. If they did, one invalid stored object would make the list
 * request fail, and with it the informer. The schema checks the bounds.
 */
@ValidationRule(
    value = "self.topology == 'External' ? has(self.external) : !has(self.external)",
    message =
        "spec.external is required for topology External, and not allowed otherwise. Set"
            + " spec.external with endpoints and secretRef for External, or remove it for Stacked.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EtcdTopologySpec(
    @Default("Stacked")
        @JsonPropertyDescription(
            "Where the members run. Stacked: one member on each control-plane node, as kubeadm"
                + " sets it up. External: on machines that are named in external.endpoints.")
        Topology topology,
    @Default("{}") @JsonPropertyDescription("Discovery settings for a stacked etcd.")
        Stacked stacked,
    @JsonPropertyDescription("Endpoints and credentials of an external etcd.")
        @Nullable External external,
    @Default("{}") @JsonPropertyDescription("Timing of the etcd health probes.") Probe probe,
    @Default("{}")
        @JsonPropertyDescription("Requirements that etcd must meet to be reported as healthy.")
        Expectations expectations,
    @Default("{}")
        @JsonPropertyDescription(
            "Whether the operator recommends repairs of etcd, or carries them out.")
        Actions actions,
    @JsonPropertyDescription(
            "Pauses repairs and Events for this resource, for planned etcd maintenance."
                + " With the drain guard, drains of control-plane nodes wait until the pause ends."
                + " Monitoring, backups, status and metrics continue.")
        boolean paused,
    @JsonPropertyDescription(
            "Backups, each verified with a test restore: docs/backup.md. If unset, they are taken"
                + " with the defaults wherever Mainstay can take them.")
        @Nullable BackupSpec backup,
    @JsonPropertyDescription("Settings for planned node maintenance.")
        @Nullable Disruption disruption) {

  public EtcdTopologySpec {
    topology = topology == null ? Topology.Stacked : topology;
    stacked = stacked == null ? new Stacked(0, null) : stacked;
    probe = probe == null ? new Probe(0, null) : probe;
    expectations = expectations == null ? new Expectations(1, null, false, false) : expectations;
    actions = actions == null ? new Actions(ActionMode.Observe, false) : actions;
  }

  /** Whether {@code actions.mode} is Repair. */
  public boolean wantsRepairs() {
    return actions.mode() == ActionMode.Repair;
  }

  /** Whether any repair is asked for, by the mode or by {@code actions.moveSlowLeader}. */
  public boolean wantsAnyRepair() {
    return wantsRepairs() || actions.moveSlowLeader();
  }

  /** Whether {@code disruption.guard} is true. */
  public boolean guardsDrains() {
    return disruption != null && Boolean.TRUE.equals(disruption.guard());
  }

  /** Whether {@code disruption.guard} is left out. */
  public boolean guardsByDefault() {
    return disruption == null || disruption.guard() == null;
  }

  /** What the operator does about planned work on the nodes. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Disruption(
      @JsonPropertyDescription(
              "Blocks the drain of a control-plane node until the node can be taken down"
                  + " safely, and until the virtual IPs, etcd's leadership and the load balancers'"
                  + " connections have moved off it. The operator then moves etcd's leadership"
                  + " itself. If unset, it is on once etcd has had three voters, unless the chart's"
                  + " value maintenance.enabled is false.")
          @Nullable Boolean guard) {}

  /** Where etcd's members run. */
  public enum Topology {
    Stacked,
    External
  }

  /**
   * The operator queries members at each node's InternalIP and at the addresses that etcd lists.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Stacked(
      @Default("2379")
          @Min(1)
          @Max(65535)
          @JsonPropertyDescription("Client port of etcd on each node.")
          int clientPort,
      @JsonPropertyDescription(
              "Nodes that run a member. Defaults to all nodes with the label"
                  + " node-role.kubernetes.io/control-plane, whatever its value. With k3s and RKE2,"
                  + " those with the label node-role.kubernetes.io/etcd.")
          @Nullable NodeSelector nodeSelector) {
    public Stacked {
      clientPort = clientPort == 0 ? 2379 : clientPort;
    }

    /** Labels of the nodes that run a member. Empty means the default. */
    public Map<String, String> nodeLabels() {
      return NodeSelector.labels(nodeSelector);
    }
  }

  /** The operator queries members at each endpoint and at the addresses that etcd lists. */
  @ValidationRule(
      value = "self.endpoints.all(e, self.endpoints.exists_one(f, f.url == e.url))",
      message = "spec.external.endpoints must not repeat a url. Remove the second one.")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record External(
      @Required
          @Size(min = 1, max = 9)
          @JsonPropertyDescription(
              "Client URLs, one for each member. List all members, because etcd's own member"
                  + " list is unavailable without a quorum.")
          List<Endpoint> endpoints,
      @Required
          @JsonPropertyDescription(
              "Secret in the operator's namespace with the keys ca.crt, tls.crt and tls.key."
                  + " The chart's value etcd.secrets must list it.")
          SecretRef secretRef) {
    public External {
      endpoints = endpoints == null ? List.of() : List.copyOf(endpoints);
      secretRef = secretRef == null ? new SecretRef("") : secretRef;
    }
  }

  /** The client address of one member. */
  @ValidationRule(
      value = "self.url.matches(r'^https://(" + Endpoint.HOST + ")" + Endpoint.PORT + "$')",
      message = "an endpoint is not https://host:port. Give each member such an entry.",
      messageExpression =
          "'endpoint ' + self.url + ' is not https://host:port. ' + (self.url.contains(',') ?"
              + " 'Give each member an entry of its own.' : 'Write the scheme https, a host name or"
              + " address, and the client port, without a path or a slash at the end: the operator"
              + " connects to etcd with a client certificate, and never over plain HTTP.')")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Endpoint(
      @Required
          @Size(min = 9, max = 300)
          @JsonPropertyDescription("https://host:port; port 2379 if none is given.")
          String url,
      @Size(max = 63)
          @Pattern("^([A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?)?$")
          @JsonPropertyDescription(
              "Failure domain of the machine, for status.failureDomains and"
                  + " expectations.requireZoneTolerance.")
          @Nullable String zone) {
    // The rule is one regular expression. The API server cannot limit the cost of a rule that
    // works with the result of url().
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?";
    private static final String LAST_LABEL = "[A-Za-z]([A-Za-z0-9-]*[A-Za-z0-9])?";
    private static final String HOST =
        "("
            + LABEL
            + "[.])*"
            + LAST_LABEL
            + "|"
            + OCTET
            + "([.]"
            + OCTET
            + "){3}"
            + "|\\[[0-9A-Fa-f:.]+\\]";
    private static final String PORT =
        "(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?";
  }

  /** A Secret in the operator's namespace. The chart lists the allowed ones. */
  @ValidationRule(
      value = "!self.name.contains('/')",
      fieldPath = ".name",
      message = Texts.SECRET_WITH_NAMESPACE)
  public record SecretRef(
      @Required
          @Size(min = 1, max = 253)
          @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
          @JsonPropertyDescription("Name of the Secret.")
          String name) {}

  /** How often the operator queries the members. */
  public record Probe(
      @Default("2")
          @Min(1)
          @Max(30)
          @JsonPropertyDescription(
              "Seconds between probes. With the default of 2, the status shows a failed"
                  + " member within 10 s; a longer interval delays that.")
          int intervalSeconds,
      @Min(1)
          @Max(50)
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @JsonPropertyDescription(
              "etcd's election timeout. A worse state is reported only after at least five"
                  + " timeouts. Defaults to 1 for kubeadm and an external etcd, and 5 for any other"
                  + " stacked etcd.")
          @Nullable Integer electionTimeoutSeconds) {
    public Probe {
      intervalSeconds = intervalSeconds <= 0 ? 2 : intervalSeconds;
    }
  }

  /** Whether the operator also recommends actions, or carries them out. */
  public record Actions(
      @Default("Observe")
          @JsonPropertyDescription(
              "Recommend fills status.plannedActions with recommended actions and their"
                  + " commands. Repair also removes a dead member whose Node was deleted, runs"
                  + " NOSPACE recovery on a full database, and moves the leadership off a cordoned"
                  + " node: docs/etcd.md#automatic-repairs. For that, the chart's value maintenance.enabled"
                  + " must be true.")
          ActionMode mode,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT)
          @JsonPropertyDescription(
              "Moves etcd's leadership off a member whose disk is much slower than those of the"
                  + " others: docs/etcd.md#a-slow-member. It works in every mode, and no mode turns it on."
                  + " The chart's value maintenance.enabled must be true.")
          boolean moveSlowLeader) {
    public Actions {
      mode = mode == null ? ActionMode.Observe : mode;
    }
  }

  /**
   * Observe reports the state only. Recommend also lists what a person should do. Repair does some
   * of it.
   */
  public enum ActionMode {
    Observe,
    Recommend,
    Repair
  }

  /** What etcd must provide. If it does not, the state is AtRisk or Degraded. */
  @ValidationRule(
      value = "!has(self.members) || self.members % 2 == 1",
      message =
          "expectations.members is an even number, which tolerates no more failures than one"
              + " member fewer. Set an odd one: 1, 3, 5, 7 or 9.")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Expectations(
      @Default("1")
          @Min(0)
          @Max(3)
          @JsonPropertyDescription(
              "Number of additional member failures that etcd must tolerate; below it the"
                  + " state is AtRisk and FaultTolerant is False. 0 suits a single-node cluster.")
          Integer minFaultTolerance,
      @Min(1)
          @Max(9)
          @JsonPropertyDescription(
              "Expected number of voting members; must be odd. With any other number, the"
                  + " state is Degraded.")
          @Nullable Integer members,
      @JsonPropertyDescription(
              "Whether etcd must also tolerate the loss of any one zone (node label"
                  + " topology.kubernetes.io/zone, or zone of the endpoint); if it does not, the"
                  + " state is AtRisk. Members without a zone count as one zone.")
          boolean requireZoneTolerance,
      @JsonPropertyDescription(
              "Whether an even number of voters is intended. It tolerates no more failures"
                  + " than one voter fewer, so the state is Degraded otherwise.")
          boolean allowEven) {
    public Expectations {
      minFaultTolerance = minFaultTolerance == null ? Integer.valueOf(1) : minFaultTolerance;
    }
  }
}
