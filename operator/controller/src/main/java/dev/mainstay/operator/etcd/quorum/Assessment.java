package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.MemberResult.Vote;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of one round, without the hold times that need earlier rounds.
 *
 * @param findings one for each member of {@code membership}, in its order
 * @param clusterIds ids of all clusters that answered
 * @param leaderId the leader according to the member with the highest term; 0 if there is none
 * @param alarms active alarms of etcd
 * @param nodes control-plane nodes as last listed
 * @param nodesKnown whether that list is current and not empty
 * @param places zone and certificate of each member, by id; kept while the member does not answer
 * @param performance latencies that the members measured
 * @param obstacle why quorum could not be proven; NONE if it was
 * @param quorumDenied whether a member that can be reached says that it takes no part in a quorum
 * @param barred number of voters that could not be asked because the credentials were not accepted
 *     or are missing
 */
public record Assessment(
    Membership membership,
    List<MemberResult> findings,
    List<Long> clusterIds,
    long leaderId,
    long leaderTerm,
    List<Alarm> alarms,
    List<NodeFact> nodes,
    boolean nodesKnown,
    Map<Long, Place> places,
    Performance performance,
    Obstacle obstacle,
    boolean quorumDenied,
    int barred,
    String detail) {
  public static final Assessment NOTHING =
      new Assessment(
          Membership.NONE,
          List.of(),
          List.of(),
          0,
          0,
          List.of(),
          List.of(),
          false,
          Map.of(),
          Performance.NONE,
          Obstacle.NOT_PROBED,
          false,
          0,
          "no etcd probe has completed yet");

  public Assessment {
    findings = List.copyOf(findings);
    clusterIds = List.copyOf(clusterIds);
    alarms = List.copyOf(alarms);
    nodes = List.copyOf(nodes);
    places = Map.copyOf(places);
  }

  /**
   * Zone and certificate of a member.
   *
   * @param zone zone of its node or endpoint; empty if there is none
   * @param servedUntil when the first certificate of its chain expires; null if it never showed one
   */
  public record Place(String zone, @Nullable Instant servedUntil) {
    static final Place UNKNOWN = new Place("", null);
  }

  public Place place(Member member) {
    return places.getOrDefault(member.id(), Place.UNKNOWN);
  }

  /** Whether the certificate of the member expires before {@code time}. */
  boolean endsBefore(MemberResult finding, Instant time) {
    Instant until = place(finding.member()).servedUntil();
    return until != null && until.isBefore(time);
  }

  Assessment with(Membership known) {
    return new Assessment(
        known,
        findings,
        clusterIds,
        leaderId,
        leaderTerm,
        alarms,
        nodes,
        nodesKnown,
        places,
        performance,
        obstacle,
        quorumDenied,
        barred,
        detail);
  }

  /** Why a round did not prove a quorum. */
  public enum Obstacle {
    NONE,
    NOT_PROBED,
    NO_TARGETS,
    CREDENTIALS_MISSING,
    CREDENTIALS_REJECTED,
    NO_MEMBERS_LISTED,
    /** The members return different member lists, and none of the lists has a majority. */
    VIEWS_DIFFER,
    UNREACHABLE
  }

  /**
   * Whether a quorum was proven. One linearizable read is enough, even if few members can be
   * reached.
   */
  public boolean quorate() {
    return participating() > 0;
  }

  /** Whether an alarm of this kind is active for any member. */
  public boolean alarmed(Alarm.Kind kind) {
    return alarms.stream().anyMatch(a -> a.kind() == kind);
  }

  /** Highest applied index among the members that answered, unsigned. */
  long newestIndex() {
    return findings.stream()
        .map(MemberResult::status)
        .filter(Objects::nonNull)
        .map(MemberStatus::appliedIndex)
        .max(Long::compareUnsigned)
        .orElse(0L);
  }

  public int participating() {
    return count(Vote.PARTICIPATING);
  }

  /** Empty if no member has ever returned a member list. */
  public Optional<Quorum> quorum() {
    int voters = membership.voters();
    return voters == 0 ? Optional.empty() : Optional.of(new Quorum(voters, participating()));
  }

  public int count(Vote vote) {
    return (int) findings.stream().filter(f -> f.vote() == vote).count();
  }
}
