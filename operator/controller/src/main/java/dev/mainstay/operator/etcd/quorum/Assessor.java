package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.MemberStatus.Health;
import dev.mainstay.api.v1alpha1.MemberStatus.Role;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.Assessment.Place;
import dev.mainstay.operator.etcd.quorum.MemberResult.Vote;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges one round. Each voter is participating, proven to be out, or unknown.
 *
 * <p>A voter that is only unreachable is unknown. Otherwise a network policy on our side would look
 * like a lost quorum.
 */
final class Assessor {
  private final Round round;
  private final Assessment before;
  private final Membership membership;
  private final LongPredicate leaderlessForHold;
  private final boolean anyProof;
  private final boolean listBarred;
  private final @Nullable MemberStatus newest;

  private Assessor(Round round, Assessment before, LongPredicate leaderlessForHold) {
    this.round = round;
    this.before = before;
    this.membership = Membership.agreed(round.answers(), before.membership());
    this.leaderlessForHold = leaderlessForHold;
    this.anyProof = round.answers().stream().anyMatch(a -> a.read() != null && membership.owns(a));
    this.listBarred =
        round.answers().stream().noneMatch(a -> a.view() != null)
            && (!round.credentialProblem().isEmpty()
                || round.answers().stream().anyMatch(Assessor::ofCredentials));
    this.newest =
        round.answers().stream()
            .filter(membership::owns)
            .map(Answer::status)
            .filter(s -> s != null && s.hasLeader())
            .max(Comparator.comparing(MemberStatus::term, Long::compareUnsigned))
            .orElse(null);
  }

  /**
   * {@code leaderlessForHold} accepts the ids of members that have answered "no leader" for the
   * whole hold time.
   */
  static Assessment assess(Round round, Assessment before, LongPredicate leaderlessForHold) {
    return new Assessor(round, before, leaderlessForHold).assess();
  }

  private Assessment assess() {
    List<MemberResult> findings = membership.members().stream().map(this::finding).toList();
    List<String> errors =
        round.answers().stream()
            .filter(membership::owns)
            .map(Answer::status)
            .filter(Objects::nonNull)
            .flatMap(s -> s.errors().stream())
            .toList();
    boolean quorate = findings.stream().anyMatch(f -> f.vote() == Vote.PARTICIPATING);
    var diagnosis = new Diagnosis(round, membership, quorate);
    return new Assessment(
        membership,
        findings,
        round.answers().stream().map(Answer::clusterId).filter(id -> id != 0).distinct().toList(),
        newest == null ? 0 : newest.leader(),
        newest == null ? 0 : newest.term(),
        Alarm.of(errors),
        round.nodes(),
        round.apiReachable() && !round.nodes().isEmpty(),
        places(findings),
        round.performance(),
        diagnosis.obstacle(),
        membership.members().stream().anyMatch(this::deniesQuorum),
        (int) findings.stream().filter(this::barred).count(),
        diagnosis.detail());
  }

  /** Keeps the last known values of members that do not answer. */
  private Map<Long, Place> places(List<MemberResult> findings) {
    Map<Long, Place> places = new HashMap<>();
    for (MemberResult finding : findings) {
      Member member = finding.member();
      Place earlier = before.place(member);
      Answer answer = answerOf(member);
      Instant until = answer == null ? null : answer.servedUntil();
      places.put(
          member.id(),
          new Place(zone(finding, answer, earlier), until == null ? earlier.servedUntil() : until));
    }
    return places;
  }

  /**
   * The zone of the selected node that runs the member. Without one, the zone of the endpoint where
   * the member answers or last answered.
   */
  private String zone(MemberResult finding, @Nullable Answer answer, Place earlier) {
    Optional<NodeFact> node = selected(finding.node());
    if (node.isPresent()) {
      return node.get().zone();
    }
    String zone = answer == null ? null : round.zones().get(answer.host());
    if (zone != null) {
      return zone;
    }
    // A member that does not answer is asked at the addresses from the member list, so its endpoint
    // is not known. Its earlier zone is kept if an endpoint still has that zone.
    return round.zones().containsValue(earlier.zone()) ? earlier.zone() : "";
  }

  private MemberResult finding(Member member) {
    Answer answer = answerOf(member);
    String node = nodeOf(member, answer);
    if (answer == null || (answer.memberId() == 0 && answer.read() == null)) {
      return silent(member, node, answer);
    }
    MemberStatus status = answer.status();
    Role role = role(member);
    if (!membership.owns(answer)) {
      String message =
          "answers for cluster " + Member.hex(answer.clusterId()) + ", not for this one";
      return new MemberResult(member, node, role, Health.Isolated, Vote.OUT, status, message);
    }
    if (member.learner()) {
      return new MemberResult(member, node, role, Health.Replicating, Vote.NONE, status, "");
    }
    if (answer.read() != null) {
      return new MemberResult(
          member, node, role, Health.Participating, Vote.PARTICIPATING, status, "");
    }
    if (answer.leaderless()) {
      Health health = anyProof ? Health.Isolated : Health.NoLeader;
      String message =
          anyProof
              ? "answers, but has no leader while other members have one: check the network"
                  + " between the nodes, port 2380"
              : "answers, but has no leader";
      Vote vote = leaderlessForHold.test(member.id()) ? Vote.OUT : Vote.UNKNOWN;
      return new MemberResult(member, node, role, health, vote, status, message);
    }
    String message = "answers and has a leader, but the read failed: " + answer.detail();
    return new MemberResult(member, node, role, Health.ReadFailed, Vote.UNKNOWN, status, message);
  }

  private MemberResult silent(Member member, @Nullable String node, @Nullable Answer answer) {
    if (!member.started()) {
      String message =
          "added to the member list, but it never started"
              + (member.learner() ? "" : "; it counts as a voter");
      // If no current member list can be read, the member may have started in the meantime.
      Vote vote = member.learner() ? Vote.NONE : listBarred ? Vote.UNKNOWN : Vote.OUT;
      return new MemberResult(member, node, Role.Unstarted, Health.Unstarted, vote, null, message);
    }
    String message =
        answer == null
            ? "no address to probe: its node is unknown"
            : "no answer from " + answer.host() + ": " + answer.detail();
    Vote vote =
        member.learner() ? Vote.NONE : witnessedDown(node, answer) ? Vote.OUT : Vote.UNKNOWN;
    Role role = member.learner() ? Role.Learner : Role.Unknown;
    return new MemberResult(member, node, role, Health.Unreachable, vote, null, message);
  }

  /**
   * Needs two witnesses: our own failed probe, and a node that is not ready according to the API
   * server.
   */
  private boolean witnessedDown(@Nullable String node, @Nullable Answer answer) {
    return round.apiReachable()
        && answer != null
        && !ofCredentials(answer)
        && selected(node).filter(n -> !n.ready()).isPresent();
  }

  /**
   * Without valid credentials we cannot tell whether this voter is down, so it counts neither way.
   */
  private boolean barred(MemberResult finding) {
    if (finding.vote() != Vote.UNKNOWN) {
      return false;
    }
    if (!finding.member().started()) {
      return listBarred;
    }
    Answer answer = answerOf(finding.member());
    return answer == null ? !round.credentialProblem().isEmpty() : ofCredentials(answer);
  }

  private static boolean ofCredentials(Answer answer) {
    return answer.failure() != null && answer.failure().ofCredentials();
  }

  /**
   * Whether a voter says that it knows no leader, or its port is closed. A closed port counts only
   * if the member has started before.
   */
  private boolean deniesQuorum(Member member) {
    Answer answer = answerOf(member);
    return !member.learner()
        && member.started()
        && answer != null
        && membership.owns(answer)
        && (answer.leaderless() || answer.failure() == Failure.REFUSED);
  }

  private Role role(Member member) {
    if (member.learner()) {
      return Role.Learner;
    }
    if (round.answers().stream().noneMatch(a -> a.status() != null)) {
      return Role.Unknown; // only a status names the leader
    }
    return newest != null && newest.leader() == member.id() ? Role.Leader : Role.Follower;
  }

  /**
   * Finds the answer by the member id that it contains. Only answers without an id are matched by
   * address. The port may be closed on purpose at an address that the member does not advertise.
   */
  private @Nullable Answer answerOf(Member member) {
    Comparator<Answer> informative =
        Comparator.comparing((Answer a) -> a.read() != null)
            .thenComparing(a -> a.status() != null)
            .thenComparing(a -> Hosts.advertises(member, a.host()));
    return round.answers().stream()
        .filter(a -> a.memberId() == member.id())
        .max(informative)
        .or(
            () ->
                round.answers().stream()
                    .filter(a -> a.memberId() == 0 && hostOf(member, a))
                    .max(informative))
        .or(
            () ->
                round.answers().stream()
                    .filter(a -> a.memberId() != 0 && !membership.owns(a) && hostOf(member, a))
                    .findFirst())
        .orElse(null);
  }

  private boolean hostOf(Member member, Answer answer) {
    // Loopback is asked to find the members. It leads to this replica's node, whichever member
    // advertises it.
    if (Hosts.isLoopback(answer.host())
        && !round.nodes().isEmpty()
        && round.nodes().stream().noneMatch(n -> n.address().equals(answer.host()))) {
      return false;
    }
    return Hosts.of(member).contains(answer.host())
        || round.nodes().stream()
            .anyMatch(n -> n.address().equals(answer.host()) && Hosts.namedAfter(member, n.name()));
  }

  private @Nullable String nodeOf(Member member, @Nullable Answer answer) {
    Set<String> answeredAt =
        answer != null && answer.memberId() == member.id() ? Set.of(answer.host()) : Set.of();
    Stream<NodeFact> all = Stream.concat(round.nodes().stream(), round.otherNodes().stream());
    return Hosts.nodeOf(member, answeredAt, all).map(NodeFact::name).orElse(null);
  }

  private Optional<NodeFact> selected(@Nullable String node) {
    return round.nodes().stream().filter(n -> n.name().equals(node)).findFirst();
  }
}
