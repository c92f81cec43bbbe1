package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.MemberStatus.Health;
import dev.mainstay.api.v1alpha1.MemberStatus.Role;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of one round for one member.
 *
 * @param node name of the node that runs it; null if it is not known
 * @param status the member's own answer; null if there was none
 * @param message what is wrong and where to look; empty if nothing is wrong
 */
public record MemberResult(
    Member member,
    @Nullable String node,
    Role role,
    Health health,
    Vote vote,
    @Nullable MemberStatus status,
    String message) {

  /** Whether a member votes, as seen from this replica. */
  public enum Vote {
    /** Proven by a linearizable read. */
    PARTICIPATING,
    /**
     * Proven not to vote: it never started, had no leader for the whole hold time, or is down
     * according to two witnesses.
     */
    OUT,
    /** It may vote, but it cannot be asked. */
    UNKNOWN,
    /** A learner, which never votes. */
    NONE
  }

  /** Whether the member takes part in the quorum, or replicates as a learner. */
  public boolean good() {
    return health == Health.Participating || health == Health.Replicating;
  }

  /** Whether the member itself answered anything. */
  public boolean answered() {
    return health != Health.Unreachable && health != Health.Unstarted;
  }

  /** The version of etcd; empty if it is not known. */
  public String version() {
    return status == null ? "" : status.version();
  }

  /** The name for messages: that of the node, else that of the member, else the member's id. */
  public String title() {
    return node != null ? node : member.name().isEmpty() ? Member.hex(member.id()) : member.name();
  }

  MemberResult keepingMessageOf(MemberResult earlier) {
    return new MemberResult(member, node, role, health, vote, status, earlier.message);
  }

  public static String titles(List<MemberResult> findings) {
    return findings.stream().map(MemberResult::title).collect(Collectors.joining(", "));
  }
}
