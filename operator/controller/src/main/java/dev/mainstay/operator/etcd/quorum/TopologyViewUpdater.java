package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.QuorumStatus.Precision;
import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.etcd.quorum.MemberResult.Vote;
import dev.mainstay.operator.etcd.quorum.TopologyView.Leader;
import dev.mainstay.operator.etcd.quorum.TopologyView.StateChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The function that computes the published view from the previous view and a new round.
 *
 * <p>The fault tolerance and the members change after two equal rounds. A better state is published
 * after two rounds, a worse one after the hold time. A second cluster id is published at once.
 * Healthy ends as soon as a voter is published as missing or slow.
 */
public final class TopologyViewUpdater {
  private static final int HISTORY = 20;

  private TopologyViewUpdater() {}

  /** Pure. The only time that it uses is that of the round. */
  public static TopologyView next(TopologyView before, Round round, Rules rules) {
    Instant now = round.time();
    Map<Long, Instant> leaderless = leaderless(before, round);
    Assessment seen =
        Assessor.assess(
            round,
            before.latest(),
            id -> MemberTrack.heldFor(leaderless.get(id), now, rules.hold()));
    Map<Long, MemberTrack> tracks = new HashMap<>();
    for (MemberResult finding : seen.findings()) {
      long id = finding.member().id();
      tracks.put(
          id, MemberTrack.next(before.tracks().get(id), finding, seen, now, leaderless.get(id)));
    }
    Instant firstRound = since(before.firstRound(), before, now);
    Instant proven =
        seen.quorate()
            ? now
            : before.lastProven() == null ? null : since(before.lastProven(), before, now);
    Instant provenOrFirst = proven == null ? firstRound : proven;
    boolean unproven = MemberTrack.heldFor(provenOrFirst, now, rules.hold());
    Precision loss = unproven ? loss(seen, round.apiReachable()) : Precision.None;
    int rawTolerance = tolerance(seen);
    int tolerance = median(before.tolerance(), before.rawTolerance(), rawTolerance);
    Leader leader = leader(before, seen, now);
    Ages ages = Ages.next(before, seen, leader, now);
    Links links = Links.next(before.links(), seen, tracks.values(), now);
    Disks disks = before.disks().next(seen, round.backupRuns(), now);
    Set<Concern> concerns = Concern.of(seen, tracks.values(), ages, links, disks, rules, now);
    State raw = raw(seen, loss, concerns);
    // The results of the rounds may alternate, so that two equal ones never follow each other. If
    // none of them proves a quorum for long enough, a state that claims a quorum must end.
    boolean blind = MemberTrack.heldFor(provenOrFirst, now, rules.unknownHold());
    // No hold time here: corrupted data and a split cluster get worse with every minute.
    boolean urgent = raw == State.SplitBrain || concerns.contains(Concern.CORRUPT);
    boolean unfounded = blind && statesQuorum(before.state());
    Settled settled =
        settle(before, raw, urgent || unfounded, flaw(tracks.values(), disks), now, rules);
    RestoreStatus restore = RestoreRecord.next(before.restore(), round, seen);
    return new TopologyView(
        firstRound,
        now,
        settled.state,
        settled.since,
        raw,
        settled.pendingSince,
        tolerance,
        rawTolerance,
        loss == Precision.None && settled.state == State.QuorumLost ? before.lossPrecision() : loss,
        proven,
        leader,
        tracks,
        seen,
        ActiveConcerns.next(before.troubles(), concerns, seen),
        ages,
        history(before, settled, seen, concerns, restore),
        links,
        disks,
        Cordons.of(round),
        rules.hold(),
        restore);
  }

  /**
   * The start of a timer; now if it does not run yet. If the clock was set back, the start moves
   * with it.
   */
  private static Instant since(@Nullable Instant start, TopologyView before, Instant now) {
    Instant last = before.time();
    if (start == null) {
      return now;
    }
    return last != null && now.isBefore(last) ? start.minus(Duration.between(now, last)) : start;
  }

  /** What is published about some voters. */
  private enum Flaw {
    NONE,
    SLOW,
    MISSING
  }

  /** In an election all are missing, and that must raise no alarm. */
  private static Flaw flaw(Collection<MemberTrack> tracks, Disks disks) {
    List<MemberResult> voters =
        tracks.stream().map(MemberTrack::published).filter(f -> !f.member().learner()).toList();
    if (voters.stream().anyMatch(MemberResult::good)
        && !voters.stream().allMatch(MemberResult::good)) {
      return Flaw.MISSING;
    }
    return disks.slow() == null ? Flaw.NONE : Flaw.SLOW;
  }

  private static Map<Long, Instant> leaderless(TopologyView before, Round round) {
    Map<Long, Instant> since = new HashMap<>();
    for (Answer answer : round.answers()) {
      if (answer.leaderless()) {
        MemberTrack track = before.tracks().get(answer.memberId());
        Instant earlier = track == null ? null : track.leaderlessSince();
        since.put(answer.memberId(), since(earlier, before, round.time()));
      }
    }
    return since;
  }

  /** If a quorum is proven, the tolerance is at least 0, even if few members can be reached. */
  private static int tolerance(Assessment seen) {
    return seen.quorate() && !seen.membership().contested()
        ? Math.max(0, seen.quorum().orElseThrow().margin())
        : TopologyView.NOT_KNOWN;
  }

  /**
   * The median of the published number and those of the last two rounds. So the published number
   * changes only as far as two rounds agree.
   */
  private static int median(int a, int b, int c) {
    return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
  }

  private static Precision loss(Assessment seen, boolean apiReachable) {
    Optional<Quorum> quorum = seen.quorum();
    if (seen.quorate() || quorum.isEmpty()) {
      return Precision.None;
    }
    int out = seen.count(Vote.OUT);
    if (out >= quorum.get().blocking()) {
      return Precision.Proven;
    }
    // A node that is cut off from the network also reaches no voter. So two more signs are needed:
    // a member that has no leader or whose port is closed, and an API server that does not answer.
    // Voters that could not be asked because of the credentials do not count.
    boolean inferred =
        out + seen.count(Vote.UNKNOWN) - seen.barred() >= quorum.get().blocking()
            && seen.quorumDenied()
            && !apiReachable;
    return inferred ? Precision.Inferred : Precision.None;
  }

  private static State raw(Assessment seen, Precision loss, Set<Concern> concerns) {
    if (seen.clusterIds().size() > 1) {
      return State.SplitBrain;
    }
    if (!seen.quorate()) {
      return loss == Precision.None ? State.Unknown : State.QuorumLost;
    }
    if (seen.membership().contested()) {
      return State.Unknown; // without an agreed member list the number of voters is unknown
    }
    if (seen.alarmed(Alarm.Kind.NOSPACE)) {
      return State.ReadOnly;
    }
    return concerns.stream().map(Concern::state).max(State::compareTo).orElse(State.Healthy);
  }

  private record Settled(State state, @Nullable Instant since, @Nullable Instant pendingSince) {}

  private static Settled settle(
      TopologyView before, State found, boolean atOnce, Flaw flaw, Instant now, Rules rules) {
    boolean twice = found == before.raw() && before.time() != null;
    State raw = found == State.Healthy && flaw != Flaw.NONE ? State.Degraded : found;
    if (raw == before.state()) {
      // One good round between bad ones does not restart the hold time.
      Instant since = before.stateSince() == null ? now : before.stateSince();
      return new Settled(
          raw,
          since,
          twice || before.pendingSince() == null
              ? null
              : since(before.pendingSince(), before, now));
    }
    Instant pending = since(before.pendingSince(), before, now);
    boolean due = twice && MemberTrack.heldFor(pending, now, hold(before.state(), raw, rules));
    // If the quorum is lost during the hold time, the resource would keep Healthy beside 2/3.
    boolean healthyEnds = before.state() == State.Healthy && flaw != Flaw.NONE;
    boolean degradedEnds = before.state() == State.Degraded && flaw == Flaw.MISSING && twice;
    if (due || atOnce || (raw == State.AtRisk && (healthyEnds || degradedEnds))) {
      return new Settled(raw, pending, null);
    }
    return healthyEnds
        ? new Settled(State.Degraded, pending, pending)
        : new Settled(before.state(), before.stateSince(), pending);
  }

  private static boolean statesQuorum(State state) {
    return switch (state) {
      case Healthy, Degraded, AtRisk, ReadOnly -> true;
      case Unknown, QuorumLost, SplitBrain -> false;
    };
  }

  private static Duration hold(State from, State to, Rules rules) {
    boolean better = to.compareTo(from) < 0;
    return switch (to) {
      // The rules for these two states already include the hold time.
      case QuorumLost, SplitBrain -> Duration.ZERO;
      case Unknown -> rules.unknownHold();
      case Healthy, Degraded, AtRisk, ReadOnly -> better ? Duration.ZERO : rules.hold();
    };
  }

  private static @Nullable Leader leader(TopologyView before, Assessment seen, Instant now) {
    Leader known = before.leader();
    if (seen.leaderId() == 0) {
      // One round without a leader may be an election or a lost probe, so the known leader is kept.
      return before.latest().leaderId() == 0 ? null : known;
    }
    boolean same =
        known != null && known.id() == seen.leaderId() && known.term() == seen.leaderTerm();
    return same ? known : new Leader(seen.leaderId(), seen.leaderTerm(), now);
  }

  private static List<StateChange> history(
      TopologyView before,
      Settled settled,
      Assessment seen,
      Set<Concern> concerns,
      @Nullable RestoreStatus restore) {
    if (settled.state == before.state() || settled.since == null) {
      return before.history();
    }
    List<StateChange> all = new ArrayList<>(before.history());
    all.add(
        new StateChange(
            settled.since,
            before.state(),
            settled.state,
            StateMessage.of(settled.state, seen, concerns, restore)));
    return all.subList(Math.max(0, all.size() - HISTORY), all.size());
  }
}
