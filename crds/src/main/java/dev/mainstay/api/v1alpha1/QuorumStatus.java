package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The numbers behind the state. All of them count voters, except {@code learners}. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record QuorumStatus(
    @Required
        @Min(0)
        @Max(16)
        @JsonPropertyDescription("Voters in the member list, running or not.")
        int votingMembers,
    @Required @Min(0) @Max(16) @JsonPropertyDescription("Members that do not vote.") int learners,
    @Required
        @Min(0)
        @Max(16)
        @JsonPropertyDescription("Voters that must agree: more than half of votingMembers.")
        int required,
    @Required @Min(0) @Max(16) @JsonPropertyDescription("Voters that answered a linearizable read.")
        int participating,
    @Required
        @Min(0)
        @Max(16)
        @JsonPropertyDescription("Voters whose state is unknown, because they cannot be probed.")
        int unknown,
    @Required
        @Min(0)
        @Max(8)
        @JsonPropertyDescription(
            "Number of voter failures that etcd tolerates when all voters are healthy.")
        int faultToleranceNominal,
    @Min(-16)
        @Max(8)
        @JsonPropertyDescription(
            "Number of additional voter failures that etcd tolerates now. This is a lower"
                + " bound: unknown voters do not count. While quorum is lost it is negative, and"
                + " gives the number of voters that must recover. Absent if unknown.")
        @Nullable Integer faultToleranceNow,
    @Min(-16)
        @Max(8)
        @JsonPropertyDescription(
            "Upper bound of the current fault tolerance, which assumes that every unknown voter"
                + " is healthy.")
        @Nullable Integer faultToleranceUpper,
    @Required
        @JsonPropertyDescription(
            "How the quorum or its loss was determined. Inferred: some voters cannot be"
                + " probed, but all other signs show a loss. None: it is unknown.")
        Precision precision,
    @Size(max = 40) @JsonPropertyDescription("When a member last answered a linearizable read.")
        @Nullable String lastProvenTime) {

  QuorumStatus withoutReadings() {
    return new QuorumStatus(
        votingMembers,
        learners,
        required,
        participating,
        unknown,
        faultToleranceNominal,
        faultToleranceNow,
        faultToleranceUpper,
        precision,
        null);
  }

  /**
   * How certain the operator is that there is a quorum, or that it is lost. Inferred: some voters
   * could not be queried, but all other signs show a loss. None: the operator does not know.
   */
  public enum Precision {
    Proven,
    Inferred,
    None
  }
}
