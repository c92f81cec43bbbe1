package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one member from all rounds so far.
 *
 * @param published what people see; it changes between good and bad after two equal rounds
 * @param latest result of the last round
 * @param since when the published health changed
 * @param firstSeen when this replica first saw it in the member list
 * @param lastSeen when it last answered; null if it never did
 * @param leaderlessSince since when it has answered "no leader"; null if it does not
 * @param homelessSince since when it has not run on a known node and has not been healthy; null
 *     otherwise
 * @param behindSince since when its applied index has been far behind the newest; null if it is not
 * @param movedAt when its applied index last grew
 * @param storage its database file; null if it never answered
 */
record MemberTrack(
    MemberResult published,
    MemberResult latest,
    Instant since,
    Instant firstSeen,
    @Nullable Instant lastSeen,
    @Nullable Instant leaderlessSince,
    @Nullable Instant homelessSince,
    @Nullable Instant behindSince,
    Instant movedAt,
    @Nullable Storage storage) {

  /**
   * Adds a round. {@code now} is the finding for this member in {@code seen}, and {@code
   * leaderlessSince} already includes this round.
   */
  static MemberTrack next(
      @Nullable MemberTrack before,
      MemberResult now,
      Assessment seen,
      Instant time,
      @Nullable Instant leaderlessSince) {
    Instant firstSeen = before == null ? time : before.firstSeen;
    Instant lastSeen = now.answered() ? time : before == null ? null : before.lastSeen;
    Instant homeless = homelessSince(before, now, seen, time);
    Instant behind = behindSince(before, now, seen, time);
    Instant moved = before == null || grew(before.latest, now) ? time : before.movedAt;
    MemberResult shown = now;
    Instant since = time;
    if (before != null) {
      boolean same = now.health() == before.published.health();
      boolean confirmed =
          before.latest.good() == now.good() || now.good() == before.published.good();
      since = same || !confirmed ? before.since : time;
      // The old message is kept. Otherwise a member that alternates between "refused" and "no
      // answer" would cause a write in each round.
      shown = !confirmed ? before.published : same ? now.keepingMessageOf(before.published) : now;
    }
    return new MemberTrack(
        shown,
        now,
        since,
        firstSeen,
        lastSeen,
        leaderlessSince,
        homeless,
        behind,
        moved,
        storage(before, now, seen));
  }

  private static @Nullable Storage storage(
      @Nullable MemberTrack before, MemberResult now, Assessment seen) {
    Storage earlier = before == null ? null : before.storage;
    MemberStatus status = now.status();
    if (status == null) {
      return earlier;
    }
    long quota = seen.performance().page(now.member().id()).map(MemberMetrics::quota).orElse(0L);
    return (earlier == null ? Storage.of(Space.UNKNOWN) : earlier).next(status.space(), quota);
  }

  private static @Nullable Instant homelessSince(
      @Nullable MemberTrack before, MemberResult now, Assessment seen, Instant time) {
    Instant earlier = before == null ? null : before.homelessSince;
    if (now.node() != null
        || now.good()
        || seen.performance().connected(now.member().id(), seen.leaderId())) {
      return null;
    }
    // An empty or old list of nodes does not prove that a node is gone.
    return earlier != null || !seen.nodesKnown() ? earlier : time;
  }

  private static @Nullable Instant behindSince(
      @Nullable MemberTrack before, MemberResult now, Assessment seen, Instant time) {
    MemberStatus status = now.status();
    if (status == null || !now.good()) {
      return null;
    }
    long lag = seen.newestIndex() - status.appliedIndex();
    Instant earlier = before == null ? null : before.behindSince;
    return lag <= Rules.RAFT_LAG ? null : earlier == null ? time : earlier;
  }

  private static boolean grew(MemberResult before, MemberResult now) {
    MemberStatus a = before.status();
    MemberStatus b = now.status();
    return a != null && b != null && Long.compareUnsigned(b.appliedIndex(), a.appliedIndex()) > 0;
  }

  static boolean heldFor(@Nullable Instant since, Instant now, Duration hold) {
    return since != null && Duration.between(since, now).compareTo(hold) >= 0;
  }

  /** Whether this is a learner that was not promoted in time. */
  boolean isStuckLearner(Instant now) {
    return latest.member().learner() && heldFor(firstSeen, now, Rules.LEARNER_TIMEOUT);
  }

  /**
   * Whether the member has not answered, and has not run on any known node, for the whole grace
   * time.
   */
  boolean isOrphan(Instant now) {
    return heldFor(homelessSince, now, Rules.ORPHAN_GRACE);
  }
}
