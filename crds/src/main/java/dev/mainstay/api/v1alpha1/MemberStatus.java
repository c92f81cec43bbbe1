package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One member of etcd's member list. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record MemberStatus(
    @Required @Pattern("^[0-9a-f]{16}$") @JsonPropertyDescription("ID of the member.") String id,
    @Size(max = 253) @JsonPropertyDescription("Name of the member.") @Nullable String name,
    @Size(max = 253) @JsonPropertyDescription("Kubernetes node that runs the member.")
        @Nullable String node,
    @Required @JsonPropertyDescription("Raft role of the member.") Role role,
    @Required
        @JsonPropertyDescription("Whether the member counts towards the quorum. Learners do not.")
        boolean voter,
    @Required @JsonPropertyDescription("Result of the member's last probe.") Health health,
    @Required @JsonPropertyDescription("Effect on the quorum if this member fails now.")
        IfLost ifLost,
    @Required
        @JsonPropertyDescription(
            "Whether the member's node can be taken down now: the quorum and the virtual IPs"
                + " are confirmed to remain available without it.")
        boolean safeToDisrupt,
    @Size(max = 63)
        @JsonPropertyDescription(
            "Label topology.kubernetes.io/zone of the node, or zone of the endpoint.")
        @Nullable String zone,
    @Size(max = 32) @JsonPropertyDescription("etcd version that the member reports.")
        @Nullable String version,
    @Size(max = 4) @JsonPropertyDescription("Active etcd alarms of the member.")
        @Nullable List<AlarmType> alarms,
    @JsonPropertyDescription("How far the member lags behind the raft log.")
        @Nullable RaftLag raftLag,
    @Min(0) @Max(9007199254740991L) @JsonPropertyDescription("Size of the database file.")
        @Nullable Long dbSizeMiB,
    @Min(0) @Max(100) @JsonPropertyDescription("Percentage of the file that holds data.")
        @Nullable Integer inUsePercent,
    @Min(0)
        @Max(100)
        @JsonPropertyDescription("Percentage of the space quota in use; from etcd 3.6 on.")
        @Nullable Integer quotaPercent,
    @Size(max = 8) @JsonPropertyDescription("Peer URLs of the member.")
        @Nullable List<@Size(max = 300) String> peerURLs,
    @Size(max = 8) @JsonPropertyDescription("Client URLs of the member.")
        @Nullable List<@Size(max = 300) String> clientURLs,
    @Size(max = 40)
        @JsonPropertyDescription(
            "Earliest expiry time in the certificate chain that the member last presented.")
        @Nullable String certNotAfter,
    @Size(max = 40)
        @JsonPropertyDescription("When the member last responded, as of the last status update.")
        @Nullable String lastSeen,
    @Required @Size(max = 40) @JsonPropertyDescription("When health last changed.")
        String lastTransitionTime,
    @Size(max = 512) @JsonPropertyDescription("Details of the member's health.")
        @Nullable String message) {

  MemberStatus withoutReadings() {
    return MemberStatusBuilder.builder(this)
        .dbSizeMiB(null)
        .inUsePercent(null)
        .quotaPercent(null)
        .lastSeen(null)
        .build();
  }

  /**
   * What the member does in raft. Unstarted: the member was added but has never joined. It already
   * counts as a voter.
   */
  public enum Role {
    Leader,
    Follower,
    Learner,
    Unstarted,
    Unknown
  }

  /**
   * What the last probe of the member showed.
   *
   * <ul>
   *   <li>Participating: it answered a linearizable read.
   *   <li>Replicating: it is a learner and answers.
   *   <li>ReadFailed: it answers and knows a leader, but the linearizable read failed.
   *   <li>NoLeader: it answers, and no member knows a leader.
   *   <li>Isolated: it answers but knows no leader, while other members do. Or it belongs to
   *       another cluster.
   * </ul>
   */
  public enum Health {
    Participating,
    Replicating,
    ReadFailed,
    NoLeader,
    Isolated,
    Unreachable,
    Unstarted
  }

  /** What happens to quorum if this member fails too. Unknown while quorum is not proven. */
  public enum IfLost {
    QuorumKept,
    QuorumLost,
    Unknown
  }

  /** Alarms, with etcd's own names. */
  public enum AlarmType {
    NOSPACE,
    CORRUPT
  }

  /**
   * How well the member keeps up with raft's log. Behind: it has lacked more than 1000 entries for
   * 10 s. Stuck: in addition, it applied no entry in that time.
   */
  public enum RaftLag {
    Current,
    Behind,
    Stuck,
    Unknown
  }
}
