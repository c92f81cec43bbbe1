package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.GuardStatus.LeaderMove;
import dev.mainstay.operator.etcd.quorum.TopologyView.Leader;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Start times of states that count only after they have lasted for some time.
 *
 * @param bareNodes by name of a node that runs no member, since when
 * @param mixedVersions since when members run different minor versions; null while they do not
 * @param lastLeader the current leader, or the last one; null before the first
 * @param leaderChanges the new leaders within {@link Rules#LEADER_CHANGES_WITHIN}, oldest first
 */
record Ages(
    Map<String, Instant> bareNodes,
    @Nullable Instant mixedVersions,
    @Nullable Leader lastLeader,
    List<Leader> leaderChanges) {
  static final Ages NONE = new Ages(Map.of(), null, null, List.of());

  private static final int MAX_CHANGES = 100;

  /** After a restore the terms begin again, so an old move must not explain a new election. */
  private static final Duration MOVE_EXPLAINS = Duration.ofHours(1);

  Ages {
    bareNodes = Map.copyOf(bareNodes);
    leaderChanges = List.copyOf(leaderChanges);
  }

  static Ages next(TopologyView before, Assessment seen, @Nullable Leader leader, Instant now) {
    return new Ages(
        bareNodes(before.ages(), seen, now),
        mixed(seen.findings())
            ? Objects.requireNonNullElse(before.ages().mixedVersions, now)
            : null,
        leader == null ? before.ages().lastLeader : leader,
        leaderChanges(before.ages(), leader, now));
  }

  private static Map<String, Instant> bareNodes(Ages before, Assessment seen, Instant now) {
    if (!seen.nodesKnown() || !seen.quorate()) {
      return before.bareNodes;
    }
    var used = seen.findings().stream().map(MemberResult::node).collect(Collectors.toSet());
    Map<String, Instant> bare = new TreeMap<>();
    seen.nodes().stream()
        .map(NodeFact::name)
        .filter(name -> !used.contains(name))
        .forEach(name -> bare.put(name, before.bareNodes.getOrDefault(name, now)));
    return bare;
  }

  /** Names of the nodes that have run no member for longer than a join takes, ascending. */
  List<String> nodesWithoutMember(Instant now) {
    return bareNodes.entrySet().stream()
        .filter(e -> MemberTrack.heldFor(e.getValue(), now, Rules.ORPHAN_GRACE))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /**
   * Whether the members run different minor versions. Members with unknown version are left out.
   */
  static boolean mixed(List<MemberResult> findings) {
    return findings.stream()
            .map(MemberResult::version)
            .filter(v -> !v.isEmpty())
            .map(Ages::minor)
            .distinct()
            .count()
        > 1;
  }

  private static String minor(String version) {
    String[] parts = version.split("\\.", -1);
    return parts.length < 2 ? version : parts[0] + "." + parts[1];
  }

  /** Counts anew in each round, because a replica may see a change before it reads of the move. */
  long unplannedLeaderChanges(List<LeaderMove> moves) {
    return leaderChanges.stream()
        .filter(leader -> moves.stream().noneMatch(move -> elected(move, leader)))
        .count();
  }

  /** A handover takes exactly one term. */
  private static boolean elected(LeaderMove move, Leader leader) {
    Instant earliest = leader.since().minus(MOVE_EXPLAINS);
    return leader.term() == move.term() + 1
        && Timestamps.parse(move.time()).filter(earliest::isBefore).isPresent();
  }

  /** Also counts a change if there was no leader in between for a long time. */
  private static List<Leader> leaderChanges(Ages before, @Nullable Leader leader, Instant now) {
    List<Leader> changes = new ArrayList<>(before.leaderChanges);
    Leader last = before.lastLeader;
    if (last != null && leader != null && !leader.rulesOnFrom(last)) {
      changes.add(leader);
    }
    Instant oldest = now.minus(Rules.LEADER_CHANGES_WITHIN);
    changes.removeIf(change -> !change.since().isAfter(oldest));
    return changes.subList(Math.max(0, changes.size() - MAX_CHANGES), changes.size());
  }
}
