package dev.mainstay.operator.etcd.repair;

import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.safety.Absences;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.etcd.safety.Liveness;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers since when things have been as they are, because most actions must wait for some time.
 * Immutable. After a gap in the observation all times start again, because nobody knows what
 * happened in between.
 *
 * @param since by action that would help, since when it has been so in every round
 * @param statuses the last status of each member, by id
 * @param progress when the applied index of each learner last grew
 * @param voting by member id, whether it is a voter
 * @param votingSince when {@code voting} last changed, or was first seen
 * @param nodesSince when each control-plane node was first seen
 * @param aliveAt by member id, the last round with a sign of its life
 * @param absences what a repair needs to know about missing voters
 */
public record RepairMemory(
    @Nullable Instant lastRound,
    Map<Proposal, Instant> since,
    Map<Long, MemberStatus> statuses,
    Map<Long, Progress> progress,
    Map<Long, Boolean> voting,
    @Nullable Instant votingSince,
    Map<String, Instant> nodesSince,
    Map<Long, Instant> aliveAt,
    Absences absences) {
  /** Before the first round. */
  public static final RepairMemory NONE =
      new RepairMemory(
          null, Map.of(), Map.of(), Map.of(), Map.of(), null, Map.of(), Map.of(), Absences.NONE);

  private static final Duration GAP = Duration.ofMinutes(2);

  public RepairMemory {
    since = Map.copyOf(since);
    statuses = Map.copyOf(statuses);
    progress = Map.copyOf(progress);
    voting = Map.copyOf(voting);
    nodesSince = Map.copyOf(nodesSince);
    aliveAt = Map.copyOf(aliveAt);
  }

  /** The applied index of a learner, and when the learner reached it. */
  public record Progress(long index, Instant since) {}

  /** Adds a round. Pure. The only time that it uses is that of the round. */
  public static RepairMemory next(RepairMemory last, EtcdFacts seen) {
    Instant now = seen.seen().time();
    boolean gap =
        last.lastRound != null && Duration.between(last.lastRound, now).compareTo(GAP) > 0;
    RepairMemory before = gap ? NONE : last;
    List<Member> members = seen.view().latest().membership().members();
    Map<Long, Boolean> voting =
        members.stream().collect(Collectors.toMap(Member::id, m -> !m.learner(), (a, b) -> a));
    boolean same = voting.equals(before.voting) && before.votingSince != null;
    var facts =
        new RepairMemory(
            now,
            before.since,
            statuses(before, seen, voting.keySet()),
            Map.of(),
            voting,
            same ? before.votingSince : now,
            nodes(before, seen, now),
            alive(before, seen, voting.keySet()),
            before.absences.next(seen));
    var moving = facts.withProgress(before.progress, now);
    Map<Proposal, Instant> since = new HashMap<>();
    for (Proposal proposal : Proposal.all(seen, moving)) {
      since.put(proposal, before.since.getOrDefault(proposal, now));
    }
    return moving.withSince(since);
  }

  Optional<MemberStatus> status(long memberId) {
    return Optional.ofNullable(statuses.get(memberId));
  }

  private RepairMemory withProgress(Map<Long, Progress> before, Instant now) {
    Map<Long, Progress> next = new HashMap<>();
    voting.forEach(
        (id, voter) -> {
          long index = status(id).map(MemberStatus::appliedIndex).orElse(0L);
          Progress known = before.get(id);
          boolean stood = known != null && Long.compareUnsigned(index, known.index) <= 0;
          if (!voter) {
            next.put(id, stood ? known : new Progress(index, now));
          }
        });
    return new RepairMemory(
        lastRound, since, statuses, next, voting, votingSince, nodesSince, aliveAt, absences);
  }

  private RepairMemory withSince(Map<Proposal, Instant> next) {
    return new RepairMemory(
        lastRound, next, statuses, progress, voting, votingSince, nodesSince, aliveAt, absences);
  }

  private static Map<Long, MemberStatus> statuses(
      RepairMemory before, EtcdFacts seen, Set<Long> ids) {
    long cluster = seen.view().latest().membership().clusterId();
    Map<Long, MemberStatus> all = new HashMap<>(before.statuses);
    for (Answer answer : seen.seen().answers()) {
      MemberStatus status = answer.status();
      if (status != null && status.clusterId() == cluster) {
        all.put(status.memberId(), status);
      }
    }
    all.keySet().retainAll(ids);
    return all;
  }

  private static Map<Long, Instant> alive(RepairMemory before, EtcdFacts seen, Set<Long> ids) {
    Map<Long, Instant> all = new HashMap<>(before.aliveAt);
    seen.findings().stream()
        .filter(f -> Liveness.of(seen, f).proven())
        .forEach(f -> all.put(f.member().id(), seen.seen().time()));
    all.keySet().retainAll(ids);
    return all;
  }

  private static Map<String, Instant> nodes(RepairMemory before, EtcdFacts seen, Instant now) {
    return seen.targets().nodes().stream()
        .map(NodeFact::name)
        .collect(
            Collectors.toMap(n -> n, n -> before.nodesSince.getOrDefault(n, now), (a, b) -> a));
  }
}
