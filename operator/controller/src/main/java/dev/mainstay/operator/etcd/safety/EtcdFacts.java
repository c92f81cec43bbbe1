package dev.mainstay.operator.etcd.safety;

import dev.mainstay.api.v1alpha1.MemberStatus.Role;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.MemberResult.Vote;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that the decision about actions depends on. It uses the published findings, which two
 * rounds have confirmed, so that one lost packet does not change the recommendations.
 *
 * @param cordoned names of the nodes that take no new pods, usually before a maintenance
 * @param fresh maximum age of a round that still describes the present
 */
public record EtcdFacts(
    Instant now,
    EtcdObservation seen,
    EtcdTargets targets,
    Set<String> cordoned,
    boolean paused,
    Duration fresh) {
  public EtcdFacts {
    cordoned = Set.copyOf(cordoned);
  }

  public EtcdFacts pausedIf(boolean also) {
    return new EtcdFacts(now, seen, targets, cordoned, paused || also, fresh);
  }

  public TopologyView view() {
    return seen.view();
  }

  public List<MemberResult> findings() {
    return view().findings();
  }

  public Optional<MemberResult> finding(long memberId) {
    return findings().stream().filter(f -> f.member().id() == memberId).findFirst();
  }

  /** A leader with a slow disk counts also while its own reads time out, as they often do. */
  public Optional<MemberResult> leader() {
    return findings().stream()
        .filter(f -> f.role() == Role.Leader)
        .filter(f -> participates(f) || view().disks().isSlow(f.member().id()))
        .findFirst();
  }

  public boolean isCordoned(MemberResult finding) {
    return finding.node() != null && cordoned.contains(finding.node());
  }

  public static boolean participates(MemberResult finding) {
    return finding.vote() == Vote.PARTICIPATING;
  }
}
