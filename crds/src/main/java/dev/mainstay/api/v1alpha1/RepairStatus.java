package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.mainstay.api.v1alpha1.GuardStatus.LeaderMove;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the operator has changed in etcd. A replica that becomes the leader continues from it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RepairStatus(
    @Size(max = RepairStatus.MAX_ACTIONS)
        @JsonInclude
        @JsonPropertyDescription("Recent repairs, oldest first.")
        List<Repair> actions,
    @Size(max = 16)
        @JsonPropertyDescription(
            "The Node on which each member was last healthy. Only its deletion allows a removal.")
        List<MemberNode> nodes,
    @Size(max = GuardStatus.MAX_MOVES)
        @JsonPropertyDescription(
            "Recent etcd leadership transfers away from a cordoned node or a slow disk,"
                + " oldest first. They do not count as LeaderChurn.")
        List<LeaderMove> leaderMoves) {
  public static final RepairStatus EMPTY = new RepairStatus(List.of(), List.of(), List.of());
  static final int MAX_ACTIONS = 16;

  public RepairStatus {
    actions = actions == null ? List.of() : List.copyOf(actions);
    nodes = nodes == null ? List.of() : List.copyOf(nodes);
    leaderMoves = leaderMoves == null ? List.of() : List.copyOf(leaderMoves);
  }

  /** Adds the repair, or replaces its earlier state. */
  public RepairStatus with(Repair repair) {
    List<Repair> all = new ArrayList<>(actions);
    all.replaceAll(known -> known.sameAs(repair) ? repair : known);
    if (!all.contains(repair)) {
      all.add(repair);
    }
    return new RepairStatus(
        all.subList(Math.max(0, all.size() - MAX_ACTIONS), all.size()), nodes, leaderMoves);
  }

  /** One attempt to repair something. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Repair(
      @Required
          @JsonPropertyDescription(
              "RemoveOrphan, MoveLeader, or DisarmNoSpace for the entire NOSPACE recovery of"
                  + " a full database.")
          ActionType type,
      @JsonProperty("memberID")
          @Pattern("^[0-9a-f]{16}$")
          @JsonPropertyDescription("ID of the affected member.")
          @Nullable String memberId,
      @Required @Size(max = 40) @JsonPropertyDescription("When the repair started.") String time,
      @Required @JsonPropertyDescription("Progress or result of the repair.") Result result,
      @Required
          @Size(max = Repair.MAX_MESSAGE)
          @JsonPropertyDescription("What was done, or why it failed.")
          String message) {
    public static final int MAX_MESSAGE = 1024;

    /** Whether both are states of the same attempt. */
    public boolean sameAs(Repair other) {
      return type == other.type && time.equals(other.time);
    }

    /** A later state of this attempt. */
    public Repair with(Result now, String text) {
      return new Repair(type, memberId, time, now, text);
    }
  }

  /** The state of a repair. */
  public enum Result {
    Running,
    Succeeded,
    Failed
  }

  /** The Node object of a member. */
  public record MemberNode(
      @Required
          @JsonProperty("memberID")
          @Pattern("^[0-9a-f]{16}$")
          @JsonPropertyDescription("ID of the member.")
          String memberId,
      @Required @Size(max = 253) @JsonPropertyDescription("Name of the node.") String node,
      @Required @Size(max = 64) @JsonPropertyDescription("UID of its Node object.")
          String nodeUID) {}
}
