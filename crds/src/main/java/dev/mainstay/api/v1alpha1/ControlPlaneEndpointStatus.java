package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the operator observed, and when. Times are RFC 3339 in UTC. */
@SchemaCustomizer(value = ListMap.class, input = "virtualIPs=address,nodes=name,conditions=type")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record ControlPlaneEndpointStatus(
    @Min(-1)
        @Max(9007199254740991L)
        @JsonPropertyDescription(
            "Generation of the resource that this status describes; -1 before the first"
                + " reconciliation.")
        @Nullable Long observedGeneration,
    @Size(max = 64) @JsonPropertyDescription("URL that clients use: first virtual IP and port.")
        @Nullable String endpoint,
    @Size(max = 253)
        @JsonPropertyDescription(
            "Node that holds the first virtual IP; with BGP, how many nodes announce it.")
        @Nullable String holder,
    @Size(max = 16)
        @JsonPropertyDescription("Number of nodes that can take over, out of the selected nodes.")
        @Nullable String readyNodes,
    @Size(max = 16)
        @JsonPropertyDescription("Number of healthy API servers, out of those configured.")
        @Nullable String backends,
    @Size(max = 8)
        @JsonProperty("virtualIPs")
        @JsonPropertyDescription("Holder and candidate nodes of each virtual IP.")
        @Nullable List<VirtualIPStatus> virtualIPs,
    @Size(max = 64) @JsonPropertyDescription("The selected nodes.")
        @Nullable List<NodeStatus> nodes,
    @JsonPropertyDescription(
            "Ports that the data plane uses on every node, besides the one for clients.")
        @Nullable Ports ports,
    @JsonPropertyDescription("History of failovers and switchovers.")
        @Nullable FailoverStatus failover,
    @JsonPropertyDescription("Status of switchovers (planned moves).")
        @Nullable SwitchoverStatus switchover,
    @Size(max = 32) @JsonPropertyDescription("Conditions of the endpoint. See docs/reasons.md.")
        @Nullable List<Condition> conditions,
    @JsonPropertyDescription("The observation that this status is based on.") @Nullable Probe probe,
    @Size(max = 16)
        @JsonPropertyDescription(
            "Risks that change the status of no condition by themselves. See docs/reasons.md.")
        @Nullable List<Warning> warnings) {

  /** Returns a copy with these warnings. */
  public ControlPlaneEndpointStatus withWarnings(@Nullable List<Warning> all) {
    return ControlPlaneEndpointStatusBuilder.builder(this).warnings(all).build();
  }

  /** Returns a copy with these conditions and this time of observation. */
  public ControlPlaneEndpointStatus with(@Nullable List<Condition> others, @Nullable Probe time) {
    return ControlPlaneEndpointStatusBuilder.builder(this).conditions(others).probe(time).build();
  }

  /** When the operator last checked what the status says. */
  public record Probe(
      @Required
          @Size(max = 40)
          @JsonPropertyDescription(
              "Time of the observation, updated every minute. Do not trust a status that is"
                  + " older than three minutes.")
          String time) {}

  /** Which node holds one address, and which sources confirm it. */
  @SchemaCustomizer(value = ListMap.class, input = "candidates=node")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record VirtualIPStatus(
      @Required @Size(min = 2, max = 45) @JsonPropertyDescription("The virtual IP.") String address,
      @Size(max = 15)
          @JsonProperty("interface")
          @JsonPropertyDescription("Network interface that carries the address.")
          @Nullable String iface,
      @Size(max = 253) @JsonPropertyDescription("Node that holds the address.")
          @Nullable String holder,
      @Size(max = 40) @JsonPropertyDescription("When this holder was first seen.")
          @Nullable String since,
      @Size(max = 3)
          @JsonPropertyDescription(
              "Sources that confirm this holder: agent (keepalived's own state), kernel"
                  + " (address present), network (response through the address).")
          @Nullable List<@Size(max = 16) String> observedBy,
      @Min(1) @Max(255) @JsonPropertyDescription("VRRP router ID of the address.")
          @Nullable Integer routerId,
      @Size(max = 64) @JsonPropertyDescription("Nodes that may hold the address.")
          @Nullable List<Candidate> candidates,
      @Size(max = 64)
          @JsonPropertyDescription(
              "Only with BGP: nodes that announce the address to their routers.")
          @Nullable List<@Size(max = 253) String> announcedBy) {}

  /** Ports that the data plane uses on every node, in addition to the port for clients. */
  public record Ports(
      @Min(1)
          @Max(65535)
          @JsonPropertyDescription(
              "Port of the HTTP endpoint /whoami on the virtual IP, which returns the holder.")
          int answer,
      @Min(1)
          @Max(65535)
          @JsonPropertyDescription(
              "Port of each node's HTTP endpoints /status, /healthz and /metrics.")
          int status) {}

  /** A node that may hold the address. Its VRRP priority never changes. */
  public record Candidate(
      @Required @Size(min = 1, max = 253) @JsonPropertyDescription("Name of the node.") String node,
      @Min(1)
          @Max(254)
          @JsonPropertyDescription("VRRP priority of the node; the highest takes over first.")
          int priority) {}

  /** One node that the selector selects. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record NodeStatus(
      @Required @Size(min = 1, max = 253) @JsonPropertyDescription("Name of the node.") String name,
      @Size(max = 45) @JsonPropertyDescription("InternalIP of the node.") @Nullable String address,
      @JsonPropertyDescription(
              "Holder if the node holds any virtual IP, otherwise its state for the first one."
                  + " Backup means standby.")
          @Nullable Role role,
      @Size(max = 16)
          @JsonPropertyDescription("Number of healthy HAProxy processes on the node, out of two.")
          @Nullable String loadBalancer,
      @Min(0)
          @Max(64)
          @JsonPropertyDescription("Number of API servers that the node's HAProxy can reach.")
          @Nullable Integer readyBackends,
      @Size(max = 64) @JsonPropertyDescription("Hash of the keepalived configuration in use.")
          @Nullable String configHash,
      @Size(max = 40)
          @JsonPropertyDescription(
              "When the node last reported its status. Set only while it is not reporting.")
          @Nullable String lastSeen,
      @Size(max = 40)
          @JsonPropertyDescription(
              "Expiry time of the certificate that the node's API server last presented.")
          @Nullable String certNotAfter,
      @Size(max = 256)
          @JsonPropertyDescription(
              "Evidence of a partial failure. Set only while the node is running but cannot"
                  + " serve clients.")
          @Nullable String partialFailure) {}

  /** The node's VRRP state for the first virtual IP, or Holder if it holds any virtual IP. */
  public enum Role {
    Holder,
    Backup,
    Fault,
    Stopped,
    Unknown
  }

  /** Moves of an address, newest first. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record FailoverStatus(
      @Min(0) @Max(9007199254740991L) @JsonPropertyDescription("Number of moves.")
          @Nullable Long total,
      @JsonPropertyDescription("The newest move.") @Nullable Failover last,
      @Size(max = 20) @JsonPropertyDescription("The last moves, newest first.")
          @Nullable List<Failover> history,
      @Size(max = 40)
          @JsonPropertyDescription(
              "When the first rollout completed. Moves before that are not counted.")
          @Nullable String since) {}

  /** One move of an address. {@code outageMillis} is null if no independent replica measured it. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Failover(
      @Required @Size(min = 2, max = 45) @JsonPropertyDescription("The virtual IP that moved.")
          String address,
      @Size(max = 253) @JsonPropertyDescription("The old holder.") @Nullable String from,
      @Required @Size(max = 253) @JsonPropertyDescription("The new holder.") String to,
      @Required
          @Size(max = 40)
          @JsonPropertyDescription(
              "Start of the first failed probe, or of the first probe that the new holder"
                  + " answered.")
          String at,
      @Min(0)
          @Max(86_400_000)
          @JsonPropertyDescription(
              "Milliseconds in which new connections to the virtual IP failed,"
                  + " as seen by a replica on neither node.")
          @Nullable Integer outageMillis,
      @Size(max = 16)
          @JsonPropertyDescription(
              "outageMillis with its unit, for kubectl get; with >= after a partial failure.")
          @Nullable String outage,
      @Required @JsonPropertyDescription("A failover is unplanned, a switchover is planned.")
          Kind kind,
      @Required
          @Size(max = 64)
          @JsonPropertyDescription("Cause of the move. See docs/reasons.md#causes-of-a-move.")
          String cause,
      @Size(max = 16) @JsonPropertyDescription("Nodes whose replicas saw the move.")
          @Nullable List<@Size(max = 253) String> observers,
      @Min(0)
          @Max(Failover.MOST_WOKEN_CLIENTS)
          @JsonPropertyDescription(
              "Number of stale connections to the former holder that the new holder tried to"
                  + " reset. Absent if the new holder did not report it.")
          @Nullable Integer wokenClients) {
    /** The limit of {@code wokenClients} in the schema. */
    public static final int MOST_WOKEN_CLIENTS = 1_000_000;

    public Failover withWokenClients(int count) {
      return new Failover(
          address, from, to, at, outageMillis, outage, kind, cause, observers, count);
    }
  }

  /** Planned moves. Each one is also in the failover history, with its measured outage. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record SwitchoverStatus(
      @JsonPropertyDescription(
              "Result of the annotation mainstay.dev/switchover. A request runs once; to"
                  + " request the same node again, remove the annotation and add it again.")
          @Nullable SwitchoverRequest request,
      @JsonPropertyDescription("The current or most recent switchover.")
          @Nullable SwitchoverRun run) {}

  /** The answer to a requested switchover. {@code node} is the value of the annotation. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record SwitchoverRequest(
      @Required @Size(max = 253) @JsonPropertyDescription("Value of the annotation.") String node,
      @Required @JsonPropertyDescription("Result of the request.") Result result,
      @Size(max = 1024) @JsonPropertyDescription("Human-readable description of the result.")
          @Nullable String message) {}

  /** One switchover. {@code endedAt} and {@code result} are absent while it is running. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record SwitchoverRun(
      @Required @Size(max = 253) @JsonPropertyDescription("Node that takes the addresses.")
          String to,
      @Required @Size(max = 8) @JsonPropertyDescription("Nodes that held the addresses before.")
          List<@Size(max = 253) String> from,
      @Required @Size(max = 8) @JsonPropertyDescription("Virtual IPs that move.")
          List<@Size(max = 45) String> addresses,
      @Required @Size(max = 64) @JsonPropertyDescription("Requested, Cordoned, RollOut or Leaving.")
          String cause,
      @Required @Size(max = 40) @JsonPropertyDescription("When the switchover started.")
          String startedAt,
      @Size(max = 40) @JsonPropertyDescription("When the switchover ended. Absent while it runs.")
          @Nullable String endedAt,
      @JsonPropertyDescription("Result of the switchover. Absent while it runs.")
          @Nullable Result result,
      @Size(max = 1024) @JsonPropertyDescription("Human-readable description of the result.")
          @Nullable String message) {
    public SwitchoverRun {
      from = from == null ? List.of() : List.copyOf(from);
      addresses = addresses == null ? List.of() : List.copyOf(addresses);
    }
  }

  /** How a switchover ended, or that it is still running. */
  public enum Result {
    Running,
    Completed,
    Failed,
    Refused
  }

  /** A failover is unplanned, a switchover is planned. */
  public enum Kind {
    Failover,
    Switchover
  }
}
