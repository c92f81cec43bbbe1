package dev.mainstay.operator.etcd.actions;

import dev.mainstay.api.v1alpha1.MemberStatus.Role;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Finding;
import dev.mainstay.operator.etcd.quorum.Finding.Vote;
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
public record Situation(
    Instant now,
    EtcdObservation seen,
    EtcdTargets targets,
    Set<String> cordoned,
    boolean paused,
    Duration fresh,
    boolean backupRuns) {
  public Situation {
    cordoned = Set.copyOf(cordoned);
  }

  public Situation pausedIf(boolean also) {
    return new Situation(now, seen, targets, cordoned, paused || also, fresh, backupRuns);
  }

  TopologyView view() {
    return seen.view();
  }

  List<Finding> findings() {
    return view().findings();
  }

  Optional<Finding> finding(long memberId) {
    return findings().stream().filter(f -> f.member().id() == memberId).findFirst();
  }

  Optional<Finding> leader() {
    return findings().stream().filter(f -> f.role() == Role.Leader && participates(f)).findFirst();
  }

  boolean isCordoned(Finding finding) {
    return finding.node() != null && cordoned.contains(finding.node());
  }

  static boolean participates(Finding finding) {
    return finding.vote() == Vote.PARTICIPATING;
  }
}
