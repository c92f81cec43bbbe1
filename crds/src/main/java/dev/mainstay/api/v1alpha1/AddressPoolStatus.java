package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Probe;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the operator observed, and when. Times are RFC 3339 in UTC. */
@SchemaCustomizer(value = ListMap.class, input = "addresses=address,nodes=name,conditions=type")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record AddressPoolStatus(
    @Min(-1)
        @Max(9007199254740991L)
        @JsonPropertyDescription(
            "Generation of the resource that this status describes; -1 before the first"
                + " reconciliation.")
        @Nullable Long observedGeneration,
    @Min(0) @Max(255) @JsonPropertyDescription("Number of addresses assigned to Services.")
        @Nullable Integer used,
    @Min(0) @Max(255) @JsonPropertyDescription("Number of addresses available to new Services.")
        @Nullable Integer free,
    @Size(max = 16)
        @JsonPropertyDescription(
            "Number of nodes that can hold addresses, out of the selected nodes.")
        @Nullable String readyNodes,
    @Min(1) @Max(65535) @JsonPropertyDescription("Status port of the pool's agents.")
        @Nullable Integer statusPort,
    @Size(max = 255) @JsonPropertyDescription("The addresses in use.")
        @Nullable List<AddressStatus> addresses,
    @Size(max = 64) @JsonPropertyDescription("The nodes that run the pool's agent.")
        @Nullable List<SpeakerStatus> nodes,
    @Size(max = 32) @JsonPropertyDescription("Conditions of the pool. See docs/reasons.md.")
        @Nullable List<Condition> conditions,
    @JsonPropertyDescription("The observation that this status is based on.") @Nullable Probe probe,
    @Size(max = 16)
        @JsonPropertyDescription(
            "Risks that change the status of no condition by themselves. See docs/reasons.md.")
        @Nullable List<Warning> warnings) {
  /** Returns a copy with these warnings. */
  public AddressPoolStatus withWarnings(@Nullable List<Warning> all) {
    return AddressPoolStatusBuilder.builder(this).warnings(all).build();
  }

  public AddressPoolStatus with(@Nullable Probe time) {
    return AddressPoolStatusBuilder.builder(this).probe(time).build();
  }

  /** One address in use. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record AddressStatus(
      @Required @Size(min = 2, max = 45) @JsonPropertyDescription("The address.") String address,
      @Required
          @Size(max = 32)
          @JsonPropertyDescription("The first 32 Services that use the address, as namespace/name.")
          List<@Size(max = 127) String> services,
      @Size(max = 253)
          @JsonPropertyDescription("Node that holds the address; absent if none or several do.")
          @Nullable String holder,
      @Size(max = 64) @JsonPropertyDescription("Standby nodes that can take over the address.")
          @Nullable List<@Size(max = 253) String> backups) {}

  /** One node of the pool. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record SpeakerStatus(
      @Required @Size(min = 1, max = 253) @JsonPropertyDescription("Name of the Node.") String name,
      @Size(max = 45) @JsonPropertyDescription("InternalIP of the node.") @Nullable String address,
      @JsonPropertyDescription("Whether the node can currently hold addresses.") boolean ready,
      @Size(max = 512)
          @JsonPropertyDescription(
              "Why the node cannot hold addresses, or can hold only IPv4 addresses.")
          @Nullable String problem) {}
}
