package dev.mainstay.operator.etcd.report;

import static dev.mainstay.operator.etcd.quorum.MemberResult.titles;
import static dev.mainstay.operator.status.ConditionType.ALARMS_CLEAR;
import static dev.mainstay.operator.status.ConditionType.CERTIFICATES_VALID;
import static dev.mainstay.operator.status.ConditionType.MEMBERSHIP_CONSISTENT;
import static dev.mainstay.operator.status.ConditionType.MEMBERS_HEALTHY;
import static dev.mainstay.operator.status.ConditionType.PERFORMANCE_HEALTHY;
import static dev.mainstay.operator.status.ConditionType.STORAGE_HEALTHY;
import static dev.mainstay.operator.status.ConditionType.VERSIONS_SUPPORTED;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus.RaftLag;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.ActiveConcerns;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.Concern;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.RestoreRecord;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.safety.Defragmentation;
import dev.mainstay.operator.etcd.safety.Disruption;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EtcdReason;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Conditions about the members. The messages name members and limits, but no measured numbers, so
 * that a message changes only with the state.
 */
final class MemberConditions {
  private static final List<Check> CHECKS =
      List.of(
          new Check(
              MEMBERS_HEALTHY, MemberConditions::membersHealthy, EtcdReason.PARTIAL_OBSERVATION),
          new Check(
              MEMBERSHIP_CONSISTENT,
              MemberConditions::membershipConsistent,
              EtcdReason.VIEW_UNAVAILABLE),
          new Check(ALARMS_CLEAR, MemberConditions::alarmsClear),
          new Check(STORAGE_HEALTHY, members -> StorageCondition.of(members.view)),
          new Check(PERFORMANCE_HEALTHY, members -> PerformanceCondition.of(members.view)),
          new Check(VERSIONS_SUPPORTED, MemberConditions::versionsSupported));

  private final TopologyView view;
  private final ActiveConcerns troubles;

  private MemberConditions(TopologyView view) {
    this.view = view;
    this.troubles = view.troubles();
  }

  /** {@code silent}: its reason while no member answers. */
  private record Check(
      ConditionType type, Function<MemberConditions, ConditionResult> result, EtcdReason silent) {
    Check(ConditionType type, Function<MemberConditions, ConditionResult> result) {
      this(type, result, EtcdReason.NOT_OBSERVED);
    }
  }

  static void put(ConditionSet set, TopologyView view) {
    // A member that gives no answer may still show an expired certificate.
    set.put(CERTIFICATES_VALID, CertificateCondition.of(view));
    if (view.state() == State.Unknown
        && view.latest().findings().stream().noneMatch(MemberResult::answered)) {
      putSilent(set, "No member answered.");
      return;
    }
    var members = new MemberConditions(view);
    CHECKS.forEach(check -> set.put(check.type(), check.result().apply(members)));
  }

  /** Puts every condition about members as Unknown. */
  static void putUnknown(ConditionSet set, String why) {
    putSilent(set, why);
    set.put(CERTIFICATES_VALID, notObserved(why));
  }

  private static void putSilent(ConditionSet set, String why) {
    CHECKS.forEach(check -> set.put(check.type(), ConditionStatus.UNKNOWN, check.silent(), why));
  }

  static ConditionResult notObserved(String why) {
    return new ConditionResult(ConditionStatus.UNKNOWN, EtcdReason.NOT_OBSERVED, why);
  }

  private ConditionResult membersHealthy() {
    List<MemberResult> bad = view.findings().stream().filter(f -> !f.good()).toList();
    if (!bad.isEmpty()) {
      EtcdReason reason =
          switch (bad.getFirst().health()) {
            case Unreachable -> EtcdReason.MEMBER_UNREACHABLE;
            case Isolated -> EtcdReason.MEMBER_ISOLATED;
            case NoLeader -> EtcdReason.MEMBER_NO_LEADER;
            case Unstarted -> EtcdReason.MEMBER_UNSTARTED;
            case ReadFailed, Participating, Replicating -> EtcdReason.PARTIAL_OBSERVATION;
          };
      return new ConditionResult(
          reason == EtcdReason.PARTIAL_OBSERVATION
              ? ConditionStatus.UNKNOWN
              : ConditionStatus.FALSE,
          reason,
          bad.stream()
              .map(f -> f.title() + ": " + f.message() + ".")
              .collect(Collectors.joining(" ")));
    }
    if (troubles.has(Concern.LINK_BROKEN)) {
      String links = view.links().describe(view.latest());
      return new ConditionResult(
          ConditionStatus.FALSE,
          EtcdReason.LINK_BROKEN,
          (links.isEmpty() ? "Not all members reach each other" : links)
              + ". They need that to elect a leader. Check port 2380 between them.");
    }
    List<MemberResult> lagging =
        view.findings().stream()
            .filter(f -> view.lag(f) == RaftLag.Behind || view.lag(f) == RaftLag.Stuck)
            .toList();
    if (!lagging.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          EtcdReason.RAFT_LAGGING,
          "%s: more than %d raft log entries behind for %d s. Check disk and network there."
              .formatted(titles(lagging), Rules.RAFT_LAG, Rules.DEFAULT_HOLD.toSeconds()));
    }
    return new ConditionResult(
        ConditionStatus.TRUE,
        EtcdReason.ALL_PARTICIPATING,
        "All voters participate, and all learners replicate.");
  }

  private ConditionResult membershipConsistent() {
    if (view.state() == State.SplitBrain) {
      return inconsistent(EtcdReason.CLUSTER_ID_MISMATCH, "Members of different clusters answer.");
    }
    if (view.latest().membership().members().isEmpty()) {
      return new ConditionResult(
          ConditionStatus.UNKNOWN,
          EtcdReason.VIEW_UNAVAILABLE,
          "No member reported the member list.");
    }
    if (troubles.has(Concern.VIEWS_DIFFER) || view.latest().membership().contested()) {
      return inconsistent(
          EtcdReason.VIEWS_DIFFER,
          "Not all members report the same member list; this is normal while one joins or leaves."
              + " If it persists, compare etcdctl member list on each member.");
    }
    if (troubles.has(Concern.DUPLICATE_NAME)) {
      return inconsistent(
          EtcdReason.DUPLICATE_NAME,
          "Two members have the same name; remove the one whose machine is gone, by its id.");
    }
    if (!view.orphans().isEmpty()) {
      return inconsistent(
          EtcdReason.ORPHAN_MEMBER,
          ("%s: in the member list, but no node runs it and it is unreachable. It still counts as a"
                      + " member; see")
                  .formatted(titles(view.orphans()))
              + " status.orphanMembers.");
    }
    if (!view.stuckLearners().isEmpty()) {
      return inconsistent(
          EtcdReason.LEARNER_STUCK,
          "%s: a learner that was not promoted within %d minutes blocks every further join. Promote"
                  .formatted(titles(view.stuckLearners()), Rules.LEARNER_TIMEOUT.toMinutes())
              + " it, or remove it and join again.");
    }
    String rejoin = RestoreRecord.advice(view.restore());
    if (!rejoin.isEmpty()) {
      return inconsistent(EtcdReason.NODE_WITHOUT_MEMBER, rejoin);
    }
    if (!view.nodesWithoutMember().isEmpty()) {
      return inconsistent(
          EtcdReason.NODE_WITHOUT_MEMBER,
          "%s: a control-plane node that runs no member. Join it again, or correct"
                  .formatted(String.join(", ", view.nodesWithoutMember()))
              + " spec.stacked.nodeSelector.");
    }
    if (troubles.has(Concern.EVEN_VOTERS)) {
      return inconsistent(
          EtcdReason.EVEN_VOTER_COUNT,
          "An even number of voters tolerates no more failures than one voter fewer: use an odd"
              + " number, or set spec.expectations.allowEven.");
    }
    return new ConditionResult(
        ConditionStatus.TRUE,
        EtcdReason.IN_SYNC,
        "The members that answer agree on the member list, and it has no lasting mismatch with the"
            + " nodes.");
  }

  private static ConditionResult inconsistent(EtcdReason reason, String message) {
    return new ConditionResult(ConditionStatus.FALSE, reason, message);
  }

  private ConditionResult alarmsClear() {
    if (view.findings().stream().allMatch(f -> f.status() == null)) {
      return notObserved(Disruption.NO_STATUS);
    }
    List<Alarm> alarms = troubles.alarms();
    if (alarms.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.TRUE, EtcdReason.NO_ALARMS, "etcd has no active alarm.");
    }
    return new ConditionResult(
        ConditionStatus.FALSE,
        troubles.alarmed(Alarm.Kind.CORRUPT) ? EtcdReason.CORRUPT : EtcdReason.NO_SPACE,
        alarms.stream().map(this::sentence).collect(Collectors.joining(" ")) + " " + alarmAdvice());
  }

  /** CORRUPT comes first, because disarming NOSPACE would clear it too. */
  private String alarmAdvice() {
    if (troubles.alarmed(Alarm.Kind.CORRUPT)) {
      return "Do not disarm the alarm yet. Save and compare the members' data before you replace one: docs/alerts.md#mainstayetcdcorrupt.";
    }
    return Defragmentation.warning(view.findings())
        .map(warning -> warning + " The status page has all steps.")
        .orElse("Compact, defragment, then disarm it.");
  }

  private String sentence(Alarm alarm) {
    String whose =
        alarm.memberId() == 0
            ? "an unidentified member"
            : view.findings().stream()
                .filter(f -> f.member().id() == alarm.memberId())
                .map(MemberResult::title)
                .findFirst()
                .orElse("member " + Member.hex(alarm.memberId()));
    return switch (alarm.kind()) {
      case NOSPACE -> "NOSPACE, raised for %s: every write is refused.".formatted(whose);
      case CORRUPT -> "CORRUPT, raised for %s: its data differs from the others'.".formatted(whose);
    };
  }

  private ConditionResult versionsSupported() {
    if (view.findings().stream().allMatch(f -> f.version().isEmpty())) {
      return notObserved("No member reported its version.");
    }
    return view.mixedVersions()
        ? new ConditionResult(
            ConditionStatus.FALSE,
            EtcdReason.MIXED_VERSIONS,
            "The members run different minor versions: finish the upgrade, one member at a time.")
        : new ConditionResult(
            ConditionStatus.TRUE,
            EtcdReason.UNIFORM,
            "The members that answer run one minor version.");
  }
}
