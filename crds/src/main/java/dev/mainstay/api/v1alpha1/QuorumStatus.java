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
        @JsonPropertyDescription("Voters that may or may not take part: they cannot be asked.")
        int unknown,
    @Required
        @Min(0)
        @Max(8)
        @JsonPropertyDescription("Failures that this many voters survive when all are well.")
        int faultToleranceNominal,
    @Min(-16)
        @Max(8)
        @JsonPropertyDescription(
            "Further voters that may fail from here. A lower bound: unknown voters do not count."
                + " Negative while quorum is lost: so many voters have to come back. Absent"
                + " while it is not known.")
        @Nullable Integer faultToleranceNow,
    @Min(-16) @Max(8) @JsonPropertyDescription("The same if every unknown voter takes part.")
        @Nullable Integer faultToleranceUpper,
    @Required
        @JsonPropertyDescription(
            "How the quorum or its loss is known. Inferred: some voters cannot be asked,"
                + " but all other signs show a loss. None: it is not known.")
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
