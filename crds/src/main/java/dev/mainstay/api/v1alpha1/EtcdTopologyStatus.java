package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.mainstay.api.v1alpha1.MemberStatus.IfLost;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the operator observed, and when. Times are RFC 3339 in UTC. IDs are text with 16 hexadecimal
 * digits, because JSON numbers would lose the last bits of etcd's 64-bit IDs.
 */
@SchemaCustomizer(
    value = ListMap.class,
    input = "members=id,failureDomains=name,orphanMembers=id,conditions=type")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record EtcdTopologyStatus(
    @Min(-1)
        @Max(9007199254740991L)
        @JsonPropertyDescription(
            "Generation of the resource that this status describes; -1 before the first"
                + " reconciliation.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription(
            "Overall state of etcd: the most severe state that applies and has lasted for its"
                + " hold time.")
        @Nullable State state,
    @Size(max = 1024) @JsonPropertyDescription("The state in one sentence.")
        @Nullable String summary,
    @Size(max = 16) @JsonPropertyDescription("Number of participating voters, out of all voters.")
        @Nullable String quorumText,
    @JsonProperty("clusterID")
        @Pattern("^[0-9a-f]{16}$")
        @JsonPropertyDescription("etcd cluster ID.")
        @Nullable String clusterId,
    @Size(max = 32) @JsonPropertyDescription("Lowest version among the members that respond.")
        @Nullable String etcdVersion,
    @JsonPropertyDescription("Quorum and fault tolerance.") @Nullable QuorumStatus quorum,
    @JsonPropertyDescription("The raft leader.") @Nullable LeaderStatus leader,
    @Size(max = 16) @JsonPropertyDescription("etcd's member list.")
        @Nullable List<MemberStatus> members,
    @Size(max = 16) @JsonPropertyDescription("Zones of the members' nodes or endpoints.")
        @Nullable List<FailureDomain> failureDomains,
    @Size(max = 16)
        @JsonPropertyDescription(
            "Members that have been unreachable and without a node for more than 15 minutes.")
        @Nullable List<OrphanMember> orphanMembers,
    @Size(max = 16)
        @JsonPropertyDescription("Selected nodes that have had no member for more than 15 minutes.")
        @Nullable List<@Size(max = 253) String> nodesWithoutMember,
    @JsonPropertyDescription(
            "Which nodes can be taken down now, considering both etcd and the load balancers.")
        @Nullable Disruption disruption,
    @JsonPropertyDescription("The probe that this status is based on.") @Nullable Probe probe,
    @Size(max = 20) @JsonPropertyDescription("Changes of the state, oldest first.")
        @Nullable List<Transition> history,
    @Size(max = 32) @JsonPropertyDescription("Conditions of etcd. See docs/reasons.md.")
        @Nullable List<Condition> conditions,
    @Size(max = 32)
        @JsonPropertyDescription(
            "Recommended actions, most urgent first; only with spec.actions.mode Recommend or"
                + " Repair.")
        @Nullable List<PlannedAction> plannedActions,
    @JsonPropertyDescription(
            "Plan to recover from quorum loss. It appears when the quorum is lost, and stays"
                + " the same until the old cluster has a quorum again, or the new one has as many"
                + " voters.")
        @Nullable RecoveryPlan recoveryPlan,
    @JsonPropertyDescription("Backup status; absent while none are taken.")
        @Nullable BackupStatus backup,
    @JsonPropertyDescription(
            "Repairs that the operator has run; only with spec.actions.mode Repair.")
        @Nullable RepairStatus repairs,
    @Size(max = 16)
        @JsonPropertyDescription(
            "Risks that change the status of no condition by themselves. See docs/reasons.md.")
        @Nullable List<Warning> warnings,
    @JsonPropertyDescription("The last restore of etcd; absent if none is known.")
        @Nullable RestoreStatus restore,
    @JsonPropertyDescription("Whether backups and the drain guard work.")
        @Nullable ProtectionStatus protection) {

  /** Returns a copy with this state of the protections. */
  public EtcdTopologyStatus withProtection(@Nullable ProtectionStatus state) {
    return EtcdTopologyStatusBuilder.builder(this).protection(state).build();
  }

  /** Returns a copy with these warnings. */
  public EtcdTopologyStatus withWarnings(@Nullable List<Warning> all) {
    return EtcdTopologyStatusBuilder.builder(this).warnings(all).build();
  }

  /** Returns a copy with this record of a restore. */
  public EtcdTopologyStatus withRestore(@Nullable RestoreStatus last) {
    return EtcdTopologyStatusBuilder.builder(this).restore(last).build();
  }

  /** Returns a copy with these repairs. */
  public EtcdTopologyStatus withRepairs(@Nullable RepairStatus done) {
    return EtcdTopologyStatusBuilder.builder(this).repairs(done).build();
  }

  /** Returns a copy with these backups, and with these conditions in place of its own. */
  public EtcdTopologyStatus withBackup(
      @Nullable BackupStatus backups, @Nullable List<Condition> allConditions) {
    return EtcdTopologyStatusBuilder.builder(this)
        .conditions(allConditions)
        .backup(backups)
        .build();
  }

  /** Returns a copy with this answer about the nodes that may be taken down. */
  public EtcdTopologyStatus withDisruption(@Nullable Disruption answer) {
    return EtcdTopologyStatusBuilder.builder(this).disruption(answer).build();
  }

  /** The field {@code disruption.guard}; null if either is absent. */
  public @Nullable GuardStatus drainGuard() {
    return disruption == null ? null : disruption.guard();
  }

  /** Returns a copy with these planned actions and this recovery plan. */
  public EtcdTopologyStatus withAdvice(
      @Nullable List<PlannedAction> actions, @Nullable RecoveryPlan recovery) {
    return EtcdTopologyStatusBuilder.builder(this)
        .plannedActions(actions)
        .recoveryPlan(recovery)
        .build();
  }

  /**
   * Returns a copy without the values that every probe round changes: its time, database sizes and
   * the times of the last answers.
   */
  public EtcdTopologyStatus withoutReadings() {
    return EtcdTopologyStatusBuilder.builder(this)
        .quorum(quorum == null ? null : quorum.withoutReadings())
        .members(
            members == null ? null : members.stream().map(MemberStatus::withoutReadings).toList())
        .disruption(disruption == null ? null : disruption.withoutReadings())
        .probe(null)
        .build();
  }

  /** Ordered by urgency, lowest first. Unknown is an exception: it says nothing about etcd. */
  public enum State {
    Healthy,
    Degraded,
    AtRisk,
    ReadOnly,
    Unknown,
    QuorumLost,
    SplitBrain
  }

  /** The raft leader, as reported by the members that answer. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LeaderStatus(
      @Required
          @JsonProperty("memberID")
          @Pattern("^[0-9a-f]{16}$")
          @JsonPropertyDescription("ID of the member.")
          String memberId,
      @Size(max = 253) @JsonPropertyDescription("Name of the member.") @Nullable String name,
      @Size(max = 253) @JsonPropertyDescription("Node that runs the leader.") @Nullable String node,
      @Required @Min(0) @Max(9007199254740991L) @JsonPropertyDescription("The raft term.")
          long term,
      @Required @Size(max = 40) @JsonPropertyDescription("When this leader was first seen.")
          String since) {}

  /** Members that fail together, because they are in the same zone. */
  public record FailureDomain(
      @Required @Size(max = 63) @JsonPropertyDescription("Name of the zone.") String name,
      @Required @Min(0) @Max(16) @JsonPropertyDescription("Number of voters in the zone.")
          int voters,
      @Required @JsonPropertyDescription("Effect on the quorum if the zone fails now.")
          IfLost ifLost) {}

  /** A member in etcd's list that no node runs. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record OrphanMember(
      @Required @Pattern("^[0-9a-f]{16}$") @JsonPropertyDescription("ID of the member.") String id,
      @Size(max = 253) @JsonPropertyDescription("Name of the member.") @Nullable String name,
      @Size(max = 300) @JsonPropertyDescription("Peer URL of the member.") @Nullable String peerURL,
      @Required @Size(max = 40) @JsonPropertyDescription("When the member became an orphan.")
          String since,
      @Required
          @JsonPropertyDescription(
              "Whether the responding voters have a quorum without this member.")
          boolean removable,
      @Required
          @Size(max = 512)
          @JsonPropertyDescription("Why the member can or cannot be removed.")
          String why) {}

  /** Which nodes may be taken down now. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Disruption(
      @Required @JsonPropertyDescription("Whether any single node can be taken down now.")
          boolean allowed,
      @Required
          @Size(max = 64)
          @JsonPropertyDescription(
              "Nodes that are safe to take down now. Take down only one of them.")
          List<@Size(max = 253) String> nodes,
      @Required
          @Size(max = 64)
          @JsonPropertyDescription("Reason of the condition DisruptionAllowed.")
          String reason,
      @Required
          @Size(max = 1024)
          @JsonPropertyDescription("Human-readable explanation of the result.")
          String message,
      @Size(max = 40)
          @JsonPropertyDescription(
              "Do not use the result after this time. It expires if the status cannot be"
                  + " written, for example because the database is full.")
          @Nullable String validUntil,
      @JsonPropertyDescription("The drain guard; only with spec.disruption.guard.")
          @Nullable GuardStatus guard) {
    /** Returns a copy with this state of the drain guard. */
    public Disruption withGuard(@Nullable GuardStatus state) {
      return new Disruption(allowed, nodes, reason, message, validUntil, state);
    }

    Disruption withoutReadings() {
      return new Disruption(allowed, nodes, reason, message, null, guard);
    }
  }

  /** The probe round that this status is based on. */
  public record Probe(
      @Required @Size(max = 40) @JsonPropertyDescription("Time of the probe.") String time) {}

  /** One change of the state. */
  public record Transition(
      @Required @Size(max = 40) @JsonPropertyDescription("When the state changed.") String time,
      @Required @JsonPropertyDescription("The previous state.") State from,
      @Required @JsonPropertyDescription("The new state.") State to,
      @Required @Size(max = 512) @JsonPropertyDescription("Why the state changed.") String reason,
      @Required
          @Size(max = 253)
          @JsonPropertyDescription("Operator replica that observed the change.")
          String observedBy) {}

  /** Steps that a person has to carry out. The operator does none of them. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record RecoveryPlan(
      @JsonProperty("memberID")
          @Pattern("^[0-9a-f]{16}$")
          @JsonPropertyDescription(
              "Member with the highest applied index among those that answered and were not"
                  + " corrupt. Absent if there was none.")
          @Nullable String memberId,
      @Size(max = 253) @JsonPropertyDescription("The member's node, or else its name or ID.")
          @Nullable String member,
      @Min(0) @Max(9007199254740991L) @JsonPropertyDescription("Raft term of that member.")
          @Nullable Long raftTerm,
      @Min(0) @Max(9007199254740991L) @JsonPropertyDescription("Raft index of that member.")
          @Nullable Long raftIndex,
      @Required
          @Size(max = 32)
          @JsonPropertyDescription(
              "Manual recovery steps, in order. In each step, the lines after the first are"
                  + " shell commands.")
          List<@Size(max = 2048) String> steps) {}
}
