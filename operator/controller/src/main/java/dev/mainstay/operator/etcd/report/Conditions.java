package dev.mainstay.operator.etcd.report;

import static dev.mainstay.operator.status.ConditionType.DISRUPTION_ALLOWED;
import static dev.mainstay.operator.status.ConditionType.FAULT_TOLERANT;
import static dev.mainstay.operator.status.ConditionType.PAUSED;
import static dev.mainstay.operator.status.ConditionType.QUORUM_AVAILABLE;
import static dev.mainstay.operator.status.ConditionType.READY;
import static dev.mainstay.operator.status.ConditionType.RECONCILING;
import static dev.mainstay.operator.status.ConditionType.STALLED;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.quorum.Assessment.Obstacle;
import dev.mainstay.operator.etcd.quorum.Concern;
import dev.mainstay.operator.etcd.quorum.Quorum;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.safety.Disruption;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EtcdReason;
import java.util.List;

/**
 * The conditions of an EtcdTopology. All of them are put each time, because a condition that is
 * left out would keep its old value.
 */
public final class Conditions {
  private static final ConditionResult OBSERVING =
      new ConditionResult(ConditionStatus.FALSE, EtcdReason.OBSERVING, "Members are monitored.");
  private static final ConditionResult NOT_STALLED =
      new ConditionResult(ConditionStatus.FALSE, EtcdReason.NOT_STALLED, "");

  private Conditions() {}

  /** From an observation that is confirmed and fresh. */
  static List<Condition> of(
      ConditionSet set, TopologyView view, Disruption disruption, boolean paused, String summary) {
    set.put(READY, ready(view, summary));
    set.put(QUORUM_AVAILABLE, quorumAvailable(view, summary));
    set.put(FAULT_TOLERANT, faultTolerant(view, summary));
    MemberConditions.put(set, view);
    set.put(STALLED, stalled(view, summary));
    set.put(RECONCILING, OBSERVING);
    return putCommon(set, disruption, paused);
  }

  /**
   * While nothing can be said about etcd.
   *
   * @param stalled whether a human must act before that changes
   */
  static List<Condition> unknown(
      ConditionSet set,
      EtcdReason reason,
      Disruption disruption,
      boolean stalled,
      boolean paused,
      String summary) {
    set.put(READY, ConditionStatus.UNKNOWN, reason, summary);
    set.put(QUORUM_AVAILABLE, ConditionStatus.UNKNOWN, reason, summary);
    set.put(FAULT_TOLERANT, ConditionStatus.UNKNOWN, EtcdReason.MEMBERS_UNKNOWN, summary);
    MemberConditions.putUnknown(set, summary);
    set.put(
        STALLED,
        stalled ? new ConditionResult(ConditionStatus.TRUE, reason, summary) : NOT_STALLED);
    set.put(
        RECONCILING,
        reason == EtcdReason.FIRST_PROBES
            ? new ConditionResult(ConditionStatus.TRUE, reason, summary)
            : OBSERVING);
    return putCommon(set, disruption, paused);
  }

  private static List<Condition> putCommon(
      ConditionSet set, Disruption disruption, boolean paused) {
    set.put(DISRUPTION_ALLOWED, disruption.allowed(), disruption.reason(), disruption.message());
    set.put(
        PAUSED,
        paused
            ? new ConditionResult(
                ConditionStatus.TRUE,
                EtcdReason.PAUSED_BY_USER,
                "spec.paused is true: no Events are recorded.")
            : new ConditionResult(ConditionStatus.FALSE, EtcdReason.NOT_PAUSED, ""));
    return set.toList();
  }

  private static ConditionResult ready(TopologyView view, String summary) {
    return switch (view.state()) {
      case Healthy, Degraded, AtRisk ->
          new ConditionResult(ConditionStatus.TRUE, reason(view.state()), summary);
      case ReadOnly, QuorumLost, SplitBrain ->
          new ConditionResult(ConditionStatus.FALSE, reason(view.state()), summary);
      case Unknown ->
          new ConditionResult(ConditionStatus.UNKNOWN, EtcdReason.PROBE_FAILED, summary);
    };
  }

  private static ConditionResult quorumAvailable(TopologyView view, String summary) {
    return switch (view.state()) {
      case Healthy, Degraded, AtRisk, ReadOnly ->
          new ConditionResult(ConditionStatus.TRUE, EtcdReason.QUORATE, quorumText(view));
      case QuorumLost ->
          new ConditionResult(ConditionStatus.FALSE, EtcdReason.QUORUM_LOST, summary);
      case SplitBrain ->
          new ConditionResult(ConditionStatus.UNKNOWN, EtcdReason.SPLIT_BRAIN, summary);
      case Unknown -> new ConditionResult(ConditionStatus.UNKNOWN, unknownReason(view), summary);
    };
  }

  private static String quorumText(TopologyView view) {
    return view.quorum()
        .map(q -> "A linearizable read succeeded; " + q.required() + " voters are required.")
        .orElse("A linearizable read succeeded.");
  }

  private static ConditionResult faultTolerant(TopologyView view, String summary) {
    // The state follows a missing voter at once, but its consequences need two rounds with a
    // quorum.
    if ((view.state() == State.Degraded || view.state() == State.AtRisk)
        && view.quorum().filter(q -> q.participating() < q.voters()).isPresent()
        && !view.troubles().has(Concern.VOTER_MISSING)) {
      return view.troubles().raw().contains(Concern.BELOW_MINIMUM)
          ? new ConditionResult(ConditionStatus.FALSE, shortage(view), summary)
          : new ConditionResult(ConditionStatus.UNKNOWN, EtcdReason.MEMBERS_UNKNOWN, summary);
    }
    return switch (view.state()) {
      case Healthy, Degraded ->
          new ConditionResult(ConditionStatus.TRUE, EtcdReason.TOLERANCE_SUFFICIENT, summary);
      case AtRisk, ReadOnly -> {
        if (view.troubles().has(Concern.BELOW_MINIMUM)) {
          yield new ConditionResult(ConditionStatus.FALSE, shortage(view), summary);
        }
        yield view.troubles().has(Concern.ZONE_LOSS)
            ? new ConditionResult(
                ConditionStatus.FALSE, EtcdReason.ZONE_SINGLE_POINT_OF_FAILURE, summary)
            : new ConditionResult(ConditionStatus.TRUE, EtcdReason.TOLERANCE_SUFFICIENT, summary);
      }
      case QuorumLost ->
          new ConditionResult(ConditionStatus.FALSE, EtcdReason.TOLERANCE_EXHAUSTED, summary);
      case Unknown, SplitBrain ->
          new ConditionResult(ConditionStatus.UNKNOWN, EtcdReason.MEMBERS_UNKNOWN, summary);
    };
  }

  private static EtcdReason shortage(TopologyView view) {
    int voters = view.quorum().map(Quorum::voters).orElse(0);
    if (voters == 1) {
      return EtcdReason.SINGLE_MEMBER;
    }
    if (voters == 2) {
      return EtcdReason.TWO_MEMBERS;
    }
    return view.faultToleranceNow().orElse(0) > 0
        ? EtcdReason.BELOW_MINIMUM
        : EtcdReason.TOLERANCE_EXHAUSTED;
  }

  private static ConditionResult stalled(TopologyView view, String summary) {
    Obstacle obstacle = view.state() == State.Unknown ? view.latest().obstacle() : Obstacle.NONE;
    return switch (obstacle) {
      case CREDENTIALS_MISSING, CREDENTIALS_REJECTED, NO_MEMBERS_LISTED, NO_TARGETS ->
          new ConditionResult(ConditionStatus.TRUE, unknownReason(view), summary);
      case NONE, NOT_PROBED, VIEWS_DIFFER, UNREACHABLE -> NOT_STALLED;
    };
  }

  private static EtcdReason unknownReason(TopologyView view) {
    return switch (view.latest().obstacle()) {
      case CREDENTIALS_MISSING -> EtcdReason.CREDENTIALS_MISSING;
      case CREDENTIALS_REJECTED -> EtcdReason.CREDENTIALS_REJECTED;
      case NO_MEMBERS_LISTED -> EtcdReason.NO_MEMBERS_LISTED;
      case NO_TARGETS -> EtcdReason.NO_NODES_SELECTED;
      case NOT_PROBED -> EtcdReason.FIRST_PROBES;
      case VIEWS_DIFFER -> EtcdReason.VIEWS_DIFFER;
      case NONE, UNREACHABLE -> EtcdReason.UNREACHABLE;
    };
  }

  /**
   * The reason of Events about this state, and of the condition Ready unless the state is Unknown.
   */
  public static EtcdReason reason(State state) {
    return switch (state) {
      case Healthy -> EtcdReason.HEALTHY;
      case Degraded -> EtcdReason.DEGRADED;
      case AtRisk -> EtcdReason.AT_RISK;
      case ReadOnly -> EtcdReason.READ_ONLY;
      case Unknown -> EtcdReason.UNKNOWN;
      case QuorumLost -> EtcdReason.QUORUM_LOST;
      case SplitBrain -> EtcdReason.SPLIT_BRAIN;
    };
  }
}
