package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of the drain guard. A replica that becomes the leader continues from it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record GuardStatus(
    @Required
        @Size(max = 64)
        @JsonInclude
        @JsonPropertyDescription("Machine-readable state of the drain guard. See docs/reasons.md.")
        String reason,
    @Required
        @Size(max = 1024)
        @JsonInclude
        @JsonPropertyDescription("Human-readable description of the state.")
        String message,
    @Size(max = 64) @JsonPropertyDescription("Nodes whose drain has to wait for the operator.")
        List<@Size(max = 253) String> guarded,
    @Size(max = 64) @JsonPropertyDescription("Nodes whose drain the guard cannot currently block.")
        List<@Size(max = 253) String> unguarded,
    @JsonPropertyDescription("The one node that may be drained now.") @Nullable Permit permit,
    @Size(max = 64) @JsonPropertyDescription("Drains that have started and are blocked.")
        List<Waiting> waiting,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Cordoned nodes without a running guard pod. They count as powered off.")
        List<Gone> gone,
    @Size(max = GuardStatus.MAX_MOVES)
        @JsonPropertyDescription(
            "Recent etcd leadership transfers that the operator requested, oldest first. They"
                + " do not count as LeaderChurn.")
        List<LeaderMove> leaderMoves) {
  static final int MAX_MOVES = 16;

  public GuardStatus {
    guarded = guarded == null ? List.of() : List.copyOf(guarded);
    unguarded = unguarded == null ? List.of() : List.copyOf(unguarded);
    waiting = waiting == null ? List.of() : List.copyOf(waiting);
    gone = gone == null ? List.of() : List.copyOf(gone);
    leaderMoves = leaderMoves == null ? List.of() : List.copyOf(leaderMoves);
  }

  /** Notes that the leader of this raft term is asked to hand over, unless that is noted. */
  public GuardStatus withLeaderMove(long term, Instant now) {
    List<LeaderMove> kept = LeaderMove.added(leaderMoves, term, now);
    return new GuardStatus(reason, message, guarded, unguarded, permit, waiting, gone, kept);
  }

  /** The right of one node to be drained and taken down. */
  public record Permit(
      @Required @Size(max = 253) @JsonPropertyDescription("Name of the node.") String node,
      @Required @Size(max = 64) @JsonPropertyDescription("UID of its Node object.") String nodeUID,
      @Required
          @Size(max = 64)
          @JsonPropertyDescription("Boot ID of the node when the permit was granted.")
          String bootID,
      @Required @Size(max = 40) @JsonPropertyDescription("When the permit was granted.")
          String since,
      @Required
          @Size(max = 64)
          @JsonPropertyDescription(
              "MovingLeader, MovingTraffic, or Released once the drain can complete.")
          String step) {
    public static final String MOVING_LEADER = "MovingLeader";
    public static final String MOVING_TRAFFIC = "MovingTraffic";
    public static final String RELEASED = "Released";
  }

  /** A drain that the guard holds back. */
  public record Waiting(
      @Required @Size(max = 253) @JsonPropertyDescription("Name of the node.") String node,
      @Required @Size(max = 40) @JsonPropertyDescription("When the drain was first seen.")
          String since,
      @Required
          @Size(max = 64)
          @JsonPropertyDescription("Machine-readable reason why the drain is blocked.")
          String reason,
      @Required
          @Size(max = 1024)
          @JsonPropertyDescription("Why the drain is blocked, and what to do.")
          String message) {}

  /** A node that may be switched off at any moment. */
  public record Gone(
      @Required @Size(max = 253) @JsonPropertyDescription("Name of the node.") String node,
      @Required
          @Size(max = 64)
          @JsonPropertyDescription("Boot ID of the node when it lost its guard pod.")
          String bootID) {}

  /** One request to etcd's leader to hand over. */
  public record LeaderMove(
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("Raft term in which the leadership transfer was requested.")
          long term,
      @Required @Size(max = 40) @JsonPropertyDescription("When the transfer was first requested.")
          String time) {
    /** The last moves, with one for this term at their end. */
    public static List<LeaderMove> added(List<LeaderMove> moves, long term, Instant now) {
      if (!moves.isEmpty() && moves.getLast().term() == term) {
        return moves;
      }
      List<LeaderMove> all = new ArrayList<>(moves);
      all.add(new LeaderMove(term, now.truncatedTo(ChronoUnit.SECONDS).toString()));
      return all.subList(Math.max(0, all.size() - MAX_MOVES), all.size());
    }
  }
}
