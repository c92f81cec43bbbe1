package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One thing that a person should do. Either {@code command} or {@code blockedBy} is set. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PlannedAction(
    @Required @JsonPropertyDescription("Type of the action. See docs/etcd.md#recommendations.")
        ActionType type,
    @JsonProperty("memberID")
        @Pattern("^[0-9a-f]{16}$")
        @JsonPropertyDescription("ID of the affected member.")
        @Nullable String memberId,
    @Size(max = 253) @JsonPropertyDescription("The member's node, or else its name or ID.")
        @Nullable String member,
    @Required @Size(max = 512) @JsonPropertyDescription("Why the action is recommended.")
        String why,
    @Required @Size(max = 40) @JsonPropertyDescription("When the action was first recommended.")
        String since,
    @Size(max = 2048)
        @JsonPropertyDescription(
            "Command to run, without changes. Absent while the action is blocked.")
        @Nullable String command,
    @Size(max = 16)
        @JsonPropertyDescription("Safety checks that block the action. Absent if none does.")
        @Nullable List<Blocker> blockedBy) {
  /** RemoveOrphan and EvictLearner change the member list. The others do not. */
  public enum ActionType {
    DisarmNoSpace,
    EvictLearner,
    RemoveOrphan,
    MoveLeader,
    Defragment
  }

  /** One reason why the action must not be carried out now. */
  public record Blocker(
      @Required @JsonPropertyDescription("The check that fails.") Gate gate,
      @Required @Size(max = 512) @JsonPropertyDescription("Why the check fails.") String message) {}

  /** Conditions that must be met before anybody changes etcd. docs/etcd.md explains each one. */
  public enum Gate {
    NotPaused,
    ObservationFresh,
    QuorumProven,
    OneCluster,
    ViewsAgree,
    MembershipSettled,
    NodesKnown,
    NoNodeJoining,
    NoOtherLearner,
    GraceOver,
    ToleranceKept,
    LeaderSettled,
    LeaderLast,
    SuccessorReady,
    NoCorruption,
    SpaceFreed,
    AskableMember,
    OneAtATime,
    NoBackupRunning
  }
}
