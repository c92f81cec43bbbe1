package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.Assessment.Obstacle;
import dev.mainstay.operator.status.Excerpt;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The text that explains a state. Conditions, Events, log and history use the same text. */
public final class StateMessage {
  private static final int MAX = 500;

  /** While nodes are to rejoin after a restore, that advice replaces the one for these. */
  private static final Set<Concern> TOO_FEW =
      Set.of(
          Concern.BELOW_MINIMUM,
          Concern.EVEN_VOTERS,
          Concern.OTHER_COUNT,
          Concern.NODE_WITHOUT_MEMBER);

  private StateMessage() {}

  /**
   * Explains the state after one round. The text contains no times or counters, so it stays the
   * same while nothing changes.
   */
  static String of(
      State state, Assessment seen, Set<Concern> concerns, @Nullable RestoreStatus restore) {
    return text(state, seen, concerns, seen.alarms(), seen.findings(), restore);
  }

  /** Explains the published state of a view. */
  public static String of(TopologyView view) {
    ActiveConcerns troubles = view.troubles();
    return text(
        view.state(),
        view.latest(),
        troubles.published(),
        troubles.alarms(),
        view.findings(),
        view.restore());
  }

  private static String text(
      State state,
      Assessment seen,
      Set<Concern> found,
      List<Alarm> alarms,
      List<MemberResult> findings,
      @Nullable RestoreStatus restore) {
    String rejoin =
        state == State.QuorumLost || state == State.Unknown ? "" : RestoreRecord.advice(restore);
    Set<Concern> concerns =
        found.stream()
            .filter(c -> rejoin.isEmpty() || !TOO_FEW.contains(c))
            .collect(Collectors.toSet());
    String text =
        switch (state) {
          case SplitBrain ->
              "Members of different clusters answer: "
                  + seen.clusterIds().stream()
                      .map(Member::hex)
                      .sorted()
                      .collect(Collectors.joining(", "))
                  + "; "
                  + seen.detail();
          case QuorumLost -> "A majority of the voters is unavailable. " + problems(findings);
          case Unknown ->
              seen.obstacle() == Obstacle.NONE
                  ? "Not yet confirmed by two probes"
                  : "Not confirmed: " + seen.detail();
          case ReadOnly ->
              "The space quota of etcd is used up (alarm NOSPACE) and writes are refused. The status page has the steps.";
          case AtRisk ->
              corrupt(alarms)
                  + problems(findings)
                  + few(concerns, findings)
                  + others(concerns, findings);
          case Degraded -> problems(findings) + others(concerns, findings);
          // In an election no member participates, and a worse state has a hold time.
          case Healthy ->
              problems(findings).isEmpty() ? "All voters participate." : problems(findings);
        };
    return Excerpt.cut((text.strip() + " " + rejoin).strip(), MAX);
  }

  /** A sentence for each member that does not participate. */
  public static String problems(List<MemberResult> findings) {
    return findings.stream()
        .filter(f -> !f.good())
        .map(f -> f.title() + ": " + f.message() + ". ")
        .collect(Collectors.joining());
  }

  private static String corrupt(List<Alarm> alarms) {
    return alarms.stream()
        .filter(a -> a.kind() == Alarm.Kind.CORRUPT)
        .map(
            a ->
                a.memberId() == 0
                    ? "etcd reports corrupted data without identifying the member (alarm CORRUPT). "
                    : "member %s has corrupted data (alarm CORRUPT). "
                        .formatted(Member.hex(a.memberId())))
        .collect(Collectors.joining());
  }

  private static String few(Set<Concern> concerns, List<MemberResult> findings) {
    if (!concerns.contains(Concern.BELOW_MINIMUM)) {
      return "";
    }
    return switch (voters(findings)) {
      case 1 -> "A single member tolerates no failure: use three control-plane nodes. ";
      case 2 -> "Two members tolerate no failure, which is worse than one: use three. ";
      default -> "";
    };
  }

  private static String others(Set<Concern> concerns, List<MemberResult> findings) {
    return concerns.stream()
        .sorted()
        .map(concern -> sentence(concern, voters(findings)))
        .filter(text -> !text.isEmpty())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static String sentence(Concern concern, int voters) {
    return switch (concern) {
      // The findings of the members already say it.
      case BELOW_MINIMUM, CORRUPT, VOTER_MISSING -> "";
      case ZONE_LOSS -> "Losing one zone loses the quorum: spread the members over three zones.";
      case EVEN_VOTERS ->
          voters <= 2 || voters % 2 == 1
              ? ""
              : voters
                  + " voters tolerate no more failures than "
                  + (voters - 1)
                  + ": use an odd number.";
      case OTHER_COUNT ->
          voters
              + " voters, spec.expectations.members states another number: add or remove members, or "
              + (voters % 2 == 0
                  ? "remove the field, which takes only odd numbers."
                  : "correct the field.");
      case LINK_BROKEN -> "Two members cannot reach each other: see MembersHealthy.";
      case VIEWS_DIFFER -> "Not all members report the same member list.";
      case DUPLICATE_NAME -> "Two members have the same name.";
      case LEARNER_STUCK ->
          "A learner was not promoted in time; it blocks every further join: promote or remove it.";
      case ORPHAN -> "A member has no node any more: see orphanMembers.";
      case NODE_WITHOUT_MEMBER -> "A control-plane node runs no member: see nodesWithoutMember.";
      case MIXED_VERSIONS -> "The members run different minor versions: finish the upgrade.";
      case QUOTA_HIGH -> "The database is near its space quota: see StorageHealthy.";
      case FRAGMENTED -> "A database file is fragmented: see StorageHealthy.";
      case CERTIFICATES_ENDING ->
          "So many member certificates expire within a day that the quorum will be lost: renew"
              + " them now.";
      case CERTIFICATE_EXPIRING ->
          "The certificate of a member expires soon or has expired: see CertificatesValid.";
      case LEADER_CHURN -> "The leader changes often: check disk and network of the members.";
      case SLOW_FSYNC, SLOW_COMMIT, SLOW_MEMBER ->
          "The disk of a member is slow: see PerformanceHealthy.";
      case HIGH_PEER_LATENCY -> "The network between members is slow: see PerformanceHealthy.";
    };
  }

  private static int voters(List<MemberResult> findings) {
    return (int) findings.stream().filter(f -> !f.member().learner()).count();
  }
}
