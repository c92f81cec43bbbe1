package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.RecoveryPlan;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Assessment;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a replica remembers for a recovery. Immutable.
 *
 * <p>Whoever follows a plan stops etcd and makes a cluster of one. Neither may change the plan or
 * the file on the node. So both keep the old members until as many voters take part again.
 *
 * @param plan written once, when the quorum was lost; null if there is none
 * @param replacedAt since when a new, smaller cluster has had a quorum; null if there is none
 * @param apiFailed whether the API has failed while there was a plan, and so depends on this etcd
 */
public record Recovery(
    Roster roster, @Nullable RecoveryPlan plan, @Nullable Instant replacedAt, boolean apiFailed) {
  public static final Recovery NONE = new Recovery(Roster.NONE, null, null, false);

  /** A cluster that stays smaller for this long is meant to be smaller. */
  private static final Duration LONGEST = Duration.ofDays(1);

  /** Adds a round. {@code pagePort} is the port of the operator's page on each node. */
  public Recovery next(
      EtcdTargets targets, TopologyView view, int pagePort, @Nullable BackupStatus backups) {
    Assessment seen = view.latest();
    Instant now = view.time();
    if (now == null || seen.findings().isEmpty()) {
      return this;
    }
    boolean replaced = roster.replacedBy(seen.membership());
    if (seen.quorate()) {
      Instant since = replacedAt == null ? now : replacedAt;
      // The steps use a member's own data, so nobody who has restored a backup is following them.
      boolean fromBackup = view.restore() != null && view.restore().backup() != null;
      return replaced && seen.participating() < roster.voters() && now.isBefore(since.plus(LONGEST))
          ? new Recovery(roster, followed(seen) && !fromBackup ? plan : null, since, apiFailed)
          : new Recovery(roster.after(seen, now), null, null, false);
    }
    boolean failed = !targets.apiReachable() || (plan != null && apiFailed);
    if (plan == null && view.state() == State.QuorumLost) {
      Roster last = roster.after(seen, now);
      return new Recovery(
          last,
          RecoveryPlanner.plan(targets, view, last, pagePort, NewestBackup.forPlan(backups, now)),
          null,
          failed);
    }
    return replaced ? this : new Recovery(roster.after(seen, now), plan, replacedAt, failed);
  }

  /**
   * The plan to publish. An API that takes writes shows that its etcd works, even if this replica
   * cannot reach it, and then a plan would invite its destruction.
   */
  public Optional<RecoveryPlan> published(EtcdTargets targets, TopologyView view) {
    boolean works =
        (apiFailed || targets.stacked())
            && targets.apiReachable()
            && replacedAt == null
            && view.state() != State.QuorumLost;
    return works ? Optional.empty() : Optional.ofNullable(plan);
  }

  /** Whether the new cluster has the member that the plan names. If not, the plan is obsolete. */
  private boolean followed(Assessment seen) {
    String named = plan == null ? null : plan.memberId();
    return named == null
        ? plan != null
        : roster.peers().stream()
            .map(Peer::member)
            .filter(old -> Member.hex(old.id()).equals(named))
            .anyMatch(
                old ->
                    seen.membership().members().stream()
                        .anyMatch(m -> m.peerUrls().equals(old.peerUrls())));
  }
}
