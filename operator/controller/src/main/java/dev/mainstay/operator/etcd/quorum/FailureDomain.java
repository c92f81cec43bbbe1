package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.MemberStatus.IfLost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Members that fail together, because they are in the same zone.
 *
 * @param name name of the zone; empty for the members whose zone is not known
 */
public record FailureDomain(String name, List<MemberResult> members) {
  public FailureDomain {
    members = List.copyOf(members);
  }

  /** Groups the members by zone, ascending by name. Members without a zone come first. */
  static List<FailureDomain> zones(Assessment seen, List<MemberResult> findings) {
    Map<String, List<MemberResult>> byZone = new TreeMap<>();
    for (MemberResult finding : findings) {
      String zone = seen.place(finding.member()).zone();
      byZone.computeIfAbsent(zone, z -> new ArrayList<>()).add(finding);
    }
    return byZone.entrySet().stream()
        .map(e -> new FailureDomain(e.getKey(), e.getValue()))
        .toList();
  }

  public int voters() {
    return (int) members.stream().filter(f -> !f.member().learner()).count();
  }

  IfLost ifLost(OptionalInt now, Quorum quorum) {
    return ifLost(members, now, quorum);
  }

  /**
   * Whether the quorum is certain to survive if all of {@code lost} fail at once.
   *
   * @param now how many further failures are certain to be survived; empty if it is not known
   */
  static IfLost ifLost(Collection<MemberResult> lost, OptionalInt now, Quorum quorum) {
    if (now.isEmpty()) {
      return IfLost.Unknown;
    }
    int participating = 0;
    boolean unknown = false;
    for (MemberResult finding : lost) {
      switch (finding.vote()) {
        case PARTICIPATING -> participating++;
        case UNKNOWN -> unknown = true;
        case OUT, NONE -> {}
      }
    }
    // The quorum may depend on an unknown voter. Then only the voters that answer count.
    int spare = unknown ? Math.min(now.getAsInt(), quorum.margin()) : now.getAsInt();
    return spare >= participating ? IfLost.QuorumKept : IfLost.QuorumLost;
  }
}
