package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus.IfLost;
import dev.mainstay.api.v1alpha1.MemberStatus.RaftLag;
import dev.mainstay.api.v1alpha1.QuorumStatus.Precision;
import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.MemberResult.Vote;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What is published after a round, with hold times and confirmations applied. Immutable.
 *
 * @param time of the last round; null before the first
 * @param state the published state; {@code stateSince} is when it was first seen
 * @param raw state of the last round alone
 * @param pendingSince since when the rounds have shown another state than {@code state}; null while
 *     they agree
 * @param tolerance the published fault tolerance; {@link #NOT_KNOWN} while no quorum is proven
 * @param rawTolerance fault tolerance of the last round alone
 * @param lossPrecision how certain a lost quorum is; None unless it is lost
 * @param lastProven time of the last successful linearizable read; null if there was none
 * @param hold see {@link Rules#hold()}
 * @param restore the restore from which this cluster has its data; null if none is known
 */
public record TopologyView(
    @Nullable Instant firstRound,
    @Nullable Instant time,
    State state,
    @Nullable Instant stateSince,
    State raw,
    @Nullable Instant pendingSince,
    int tolerance,
    int rawTolerance,
    Precision lossPrecision,
    @Nullable Instant lastProven,
    @Nullable Leader leader,
    Map<Long, MemberTrack> tracks,
    Assessment latest,
    ActiveConcerns troubles,
    Ages ages,
    List<StateChange> history,
    Links links,
    Disks disks,
    Cordons cordons,
    Duration hold,
    @Nullable RestoreStatus restore) {
  static final int NOT_KNOWN = Integer.MIN_VALUE;

  /** Before the first round. */
  public static final TopologyView INITIAL = resumed(Membership.NONE, List.of());

  /** The view before the first round, with the knowledge of an earlier process. */
  public static TopologyView resumed(Membership membership, List<StateChange> history) {
    Assessment nothing = Assessment.NOTHING.with(membership);
    return new TopologyView(
        null,
        null,
        State.Unknown,
        null,
        State.Unknown,
        null,
        NOT_KNOWN,
        NOT_KNOWN,
        Precision.None,
        null,
        null,
        Map.of(),
        nothing,
        ActiveConcerns.NONE,
        Ages.NONE,
        history,
        Links.NONE,
        Disks.NONE,
        Cordons.NONE,
        Rules.DEFAULT_HOLD,
        null);
  }

  public TopologyView {
    tracks = Map.copyOf(tracks);
    history = List.copyOf(history);
  }

  /** The raft leader. {@code since} is when it was first seen in this term. */
  public record Leader(long id, long term, Instant since) {
    /**
     * Whether this is the same leader in the same term. Rounds without a leader may lie in between.
     */
    public boolean rulesOnFrom(Leader earlier) {
      return id == earlier.id && term == earlier.term;
    }
  }

  /** One change of the published state. {@code time} is when the new state was first seen. */
  public record StateChange(Instant time, State from, State to, String reason) {}

  /** Published findings, in the order of the member list. */
  public List<MemberResult> findings() {
    return matching(track -> true);
  }

  /** Whether the last round had another fault tolerance, which the next round has to confirm. */
  public boolean awaitsConfirmation() {
    return rawTolerance != tolerance;
  }

  /** Whether a member keeps up with the raft log, judged over the hold time. */
  public RaftLag lag(MemberResult finding) {
    MemberTrack track = tracks.get(finding.member().id());
    if (track == null || time == null || !finding.good() || finding.status() == null) {
      return RaftLag.Unknown;
    }
    if (!MemberTrack.heldFor(track.behindSince(), time, Rules.DEFAULT_HOLD)) {
      return RaftLag.Current;
    }
    return MemberTrack.heldFor(track.movedAt(), time, Rules.DEFAULT_HOLD)
        ? RaftLag.Stuck
        : RaftLag.Behind;
  }

  /** The database file of a member; empty if the member does not answer. */
  public Optional<Storage> storage(MemberResult finding) {
    return finding.status() == null
        ? Optional.empty()
        : Optional.ofNullable(tracks.get(finding.member().id())).map(MemberTrack::storage);
  }

  public Optional<Instant> lastSeen(MemberResult finding) {
    return Optional.ofNullable(tracks.get(finding.member().id())).map(MemberTrack::lastSeen);
  }

  /** Since when a member has been an orphan. */
  public Optional<Instant> homelessSince(MemberResult finding) {
    return Optional.ofNullable(tracks.get(finding.member().id())).map(MemberTrack::homelessSince);
  }

  /** When the published health of a member changed. */
  public Optional<Instant> since(Member member) {
    return Optional.ofNullable(tracks.get(member.id())).map(MemberTrack::since);
  }

  /**
   * The quorum arithmetic of the published findings; empty if no member has ever returned a member
   * list.
   */
  public Optional<Quorum> quorum() {
    int voters = latest.membership().voters();
    return voters == 0
        ? Optional.empty()
        : Optional.of(new Quorum(voters, count(Vote.PARTICIPATING)));
  }

  public int count(Vote vote) {
    return (int) findings().stream().filter(f -> f.vote() == vote).count();
  }

  /**
   * How many further voters may fail. It is a lower bound, because unknown voters do not count.
   * While the quorum is lost, it is negative and says how many voters must come back. Empty if
   * neither is proven.
   */
  public OptionalInt faultToleranceNow() {
    OptionalInt spare = spareVoters();
    return spare.isEmpty() ? spare : OptionalInt.of(links.tolerance(latest, spare.getAsInt()));
  }

  /** The fault tolerance if all links worked. */
  private OptionalInt spareVoters() {
    Optional<Quorum> quorum = quorum();
    if (quorum.isEmpty()) {
      return OptionalInt.empty();
    }
    if (state == State.QuorumLost) {
      int alive = (int) findings().stream().filter(TopologyView::votesIfConnected).count();
      return OptionalInt.of(Math.min(-1, alive - quorum.get().required()));
    }
    return tolerance == NOT_KNOWN
        ? OptionalInt.empty()
        : OptionalInt.of(Math.min(tolerance, quorum.get().nominal()));
  }

  /**
   * The same under the assumption that every unknown voter participates; empty if not even that can
   * be said.
   */
  public OptionalInt faultToleranceUpper() {
    OptionalInt now = faultToleranceNow();
    if (now.isEmpty()) {
      return now;
    }
    if (state == State.QuorumLost) {
      return now;
    }
    Quorum quorum = quorum().orElseThrow();
    int known = links.broken().isEmpty() ? quorum.margin() : now.getAsInt();
    int most = known + count(Vote.UNKNOWN);
    return OptionalInt.of(Math.max(now.getAsInt(), Math.min(most, quorum.nominal())));
  }

  /** Whether the quorum is certain to survive if this member fails next. */
  public IfLost ifLost(MemberResult finding) {
    return ifLost(List.of(finding));
  }

  /** Whether the quorum is certain to survive if all these members fail at once. */
  public IfLost ifLost(List<MemberResult> lost) {
    IfLost byNumber =
        quorum().map(q -> FailureDomain.ifLost(lost, spareVoters(), q)).orElse(IfLost.Unknown);
    if (byNumber != IfLost.QuorumKept) {
      return byNumber;
    }
    if (links.prevents(latest, lost)) {
      return IfLost.QuorumLost;
    }
    return links.mayPrevent(latest, lost) ? IfLost.Unknown : byNumber;
  }

  /** The zones of the published members, ascending by name. Members without a zone come first. */
  public List<FailureDomain> zones() {
    return FailureDomain.zones(latest, findings());
  }

  /**
   * Members that have not answered, and have not run on a known node, for longer than a join takes.
   */
  public List<MemberResult> orphans() {
    return matching(track -> time != null && track.isOrphan(time));
  }

  /** Learners that were not promoted in time. */
  public List<MemberResult> stuckLearners() {
    return matching(track -> time != null && track.isStuckLearner(time));
  }

  /** Names of the nodes that have run no member for longer than a join takes, ascending. */
  public List<String> nodesWithoutMember() {
    return time == null ? List.of() : ages.nodesWithoutMember(time);
  }

  /** Members whose certificate expires within {@code period}, or has expired. */
  public List<MemberResult> certificateEndsWithin(Duration period) {
    return findings().stream()
        .filter(f -> time != null && latest.endsBefore(f, time.plus(period)))
        .toList();
  }

  /** Whether the published members run more than one minor version of etcd. */
  public boolean mixedVersions() {
    return Ages.mixed(findings());
  }

  private List<MemberResult> matching(Predicate<MemberTrack> wanted) {
    return latest.membership().members().stream()
        .map(Member::id)
        .map(tracks::get)
        .filter(track -> track != null && wanted.test(track))
        .map(MemberTrack::published)
        .toList();
  }

  /** How the published statement about quorum is known. */
  public Precision precision() {
    return switch (state) {
      case Unknown -> Precision.None;
      case QuorumLost -> lossPrecision;
      case Healthy, Degraded, AtRisk, ReadOnly, SplitBrain ->
          latest.quorate() ? Precision.Proven : Precision.None;
    };
  }

  private static boolean votesIfConnected(MemberResult finding) {
    return switch (finding.health()) {
      case Participating, ReadFailed, NoLeader -> true;
      case Isolated, Replicating, Unreachable, Unstarted -> false;
    };
  }
}
