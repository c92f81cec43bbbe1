package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus.IfLost;
import dev.mainstay.operator.etcd.client.Latency.Kind;
import dev.mainstay.operator.etcd.client.Member;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/** A problem of a cluster that has a quorum. The worst one decides the state. */
public enum Concern {
  /** The cluster survives fewer further failures than the resource expects. */
  BELOW_MINIMUM(State.AtRisk),
  CORRUPT(State.AtRisk),
  /** The loss of one zone would lose the quorum, and the resource asks for zone tolerance. */
  ZONE_LOSS(State.AtRisk),
  /** The certificates of so many voters expire within a day that the quorum would be lost. */
  CERTIFICATES_ENDING(State.AtRisk),
  VOTER_MISSING(State.Degraded),
  /** Two members that work cannot reach each other. */
  LINK_BROKEN(State.Degraded),
  EVEN_VOTERS(State.Degraded),
  /** The number of voters is not the one that the resource expects. */
  OTHER_COUNT(State.Degraded),
  /** Not all members have the same member list. */
  VIEWS_DIFFER(State.Degraded),
  DUPLICATE_NAME(State.Degraded),
  LEARNER_STUCK(State.Degraded),
  ORPHAN(State.Degraded),
  NODE_WITHOUT_MEMBER(State.Degraded),
  MIXED_VERSIONS(State.Degraded),
  QUOTA_HIGH(State.Degraded),
  FRAGMENTED(State.Degraded),
  LEADER_CHURN(State.Degraded),
  SLOW_FSYNC(State.Degraded),
  SLOW_COMMIT(State.Degraded),
  HIGH_PEER_LATENCY(State.Degraded),
  /** The disk of one voter is much slower than those of the others. */
  SLOW_MEMBER(State.Degraded),
  CERTIFICATE_EXPIRING(State.Degraded);

  private final State state;

  Concern(State state) {
    this.state = state;
  }

  State state() {
    return state;
  }

  /**
   * Finds the problems after a round. Returns nothing while there is no quorum. {@code tracks}
   * belong to the members of this round.
   */
  static Set<Concern> of(
      Assessment seen,
      Collection<MemberTrack> tracks,
      Ages ages,
      Links links,
      Disks disks,
      Rules rules,
      Instant now) {
    Set<Concern> found = EnumSet.noneOf(Concern.class);
    if (!seen.quorate()) {
      return found;
    }
    Quorum quorum = seen.quorum().orElseThrow();
    int margin = Math.max(0, quorum.margin());
    put(found, BELOW_MINIMUM, links.tolerance(seen, margin) < rules.minFaultTolerance());
    put(found, CORRUPT, seen.alarmed(Alarm.Kind.CORRUPT));
    put(found, ZONE_LOSS, rules.requireZoneTolerance() && zoneLoss(seen, links, quorum, margin));
    put(found, VOTER_MISSING, quorum.participating() < quorum.voters());
    put(found, LINK_BROKEN, !links.broken().isEmpty() || !links.deaf().isEmpty());
    put(found, EVEN_VOTERS, quorum.voters() % 2 == 0 && !rules.allowEven());
    put(
        found,
        OTHER_COUNT,
        rules.expectedMembers() > 0 && rules.expectedMembers() != quorum.voters());
    put(found, VIEWS_DIFFER, seen.membership().differing());
    put(found, DUPLICATE_NAME, duplicateName(seen.membership().members()));
    put(found, LEARNER_STUCK, tracks.stream().anyMatch(t -> t.isStuckLearner(now)));
    put(found, ORPHAN, tracks.stream().anyMatch(t -> t.isOrphan(now)));
    put(found, NODE_WITHOUT_MEMBER, !ages.nodesWithoutMember(now).isEmpty());
    put(
        found,
        MIXED_VERSIONS,
        MemberTrack.heldFor(ages.mixedVersions(), now, Rules.VERSION_SKEW_GRACE));
    put(found, QUOTA_HIGH, stored(tracks, Storage::high));
    put(found, FRAGMENTED, stored(tracks, Storage::fragmented));
    put(found, CERTIFICATES_ENDING, votersEnding(seen, now) >= quorum.blocking());
    put(
        found,
        CERTIFICATE_EXPIRING,
        seen.findings().stream()
            .anyMatch(f -> seen.endsBefore(f, now.plus(Rules.CERTIFICATE_EXPIRING))));
    put(
        found,
        LEADER_CHURN,
        ages.unplannedLeaderChanges(rules.leaderMoves()) >= Rules.LEADER_CHANGES);
    put(found, SLOW_FSYNC, slow(seen, Kind.WAL_FSYNC));
    put(found, SLOW_COMMIT, slow(seen, Kind.BACKEND_COMMIT));
    put(found, HIGH_PEER_LATENCY, slow(seen, Kind.PEER_ROUND_TRIP));
    put(found, SLOW_MEMBER, disks.slow() != null);
    return found;
  }

  private static boolean duplicateName(List<Member> members) {
    List<String> names = members.stream().map(Member::name).filter(n -> !n.isEmpty()).toList();
    return names.stream().distinct().count() < names.size();
  }

  private static long votersEnding(Assessment seen, Instant now) {
    return seen.findings().stream()
        .filter(f -> !f.member().learner())
        .filter(f -> seen.endsBefore(f, now.plus(Rules.CERTIFICATE_ENDING)))
        .count();
  }

  /** Members without a zone count as one zone, because they may all be in the same. */
  private static boolean zoneLoss(Assessment seen, Links links, Quorum quorum, int margin) {
    return FailureDomain.zones(seen, seen.findings()).stream()
        .anyMatch(
            zone ->
                zone.ifLost(OptionalInt.of(margin), quorum) != IfLost.QuorumKept
                    || links.prevents(seen, zone.members()));
  }

  private static boolean slow(Assessment seen, Kind kind) {
    return seen.membership().members().stream()
        .anyMatch(m -> !seen.performance().slow(m.id(), kind).isEmpty());
  }

  /** Whether the database of any member that answered is over the limit. */
  private static boolean stored(Collection<MemberTrack> tracks, Predicate<Storage> limit) {
    return tracks.stream()
        .filter(t -> t.latest().status() != null)
        .map(MemberTrack::storage)
        .anyMatch(s -> s != null && limit.test(s));
  }

  private static void put(Set<Concern> found, Concern concern, boolean present) {
    if (present) {
      found.add(concern);
    }
  }
}
