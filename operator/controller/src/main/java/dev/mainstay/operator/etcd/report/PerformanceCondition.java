package dev.mainstay.operator.etcd.report;

import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.client.Latency.Kind;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.quorum.Concern;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EtcdReason;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The condition PerformanceHealthy: warns of a changing leader, slow disks and a slow network. */
final class PerformanceCondition {
  private final TopologyView view;
  private final Performance performance;

  private PerformanceCondition(TopologyView view) {
    this.view = view;
    this.performance = view.latest().performance();
  }

  static ConditionResult of(TopologyView view) {
    return new PerformanceCondition(view).line();
  }

  private ConditionResult line() {
    Map<EtcdReason, String> problems = problems();
    if (!problems.isEmpty()) {
      EtcdReason worst = problems.keySet().iterator().next(); // EtcdReason declares the worst first
      return new ConditionResult(ConditionStatus.FALSE, worst, String.join(" ", problems.values()));
    }
    List<MemberResult> answering =
        view.findings().stream().filter(f -> f.status() != null).toList();
    if (answering.isEmpty()) {
      return MemberConditions.notObserved("No member reported its status.");
    }
    List<MemberResult> unmeasured =
        answering.stream().filter(f -> !performance.measured(f.member().id())).toList();
    if (!unmeasured.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.UNKNOWN,
          EtcdReason.METRICS_UNAVAILABLE,
          ("%s: two consecutive metrics samples are not available, so disk and network latencies"
                      + " are unknown; the")
                  .formatted(MemberResult.titles(unmeasured))
              + " leader is stable. A member is measured a minute after its start; k3s and RKE2 serve"
              + " no metrics on the client port. The operator's log has the error.");
    }
    return new ConditionResult(
        ConditionStatus.TRUE,
        EtcdReason.NOMINAL,
        "The leader is stable; disks and network of the members that answer are fast enough.");
  }

  private Map<EtcdReason, String> problems() {
    Map<EtcdReason, String> found = new EnumMap<>(EtcdReason.class);
    if (view.troubles().has(Concern.LEADER_CHURN)) {
      found.put(
          EtcdReason.LEADER_CHURN,
          "The leader changed %d times or more within %d minutes. Check disk latency and the network"
                  .formatted(Rules.LEADER_CHANGES, Rules.LEADER_CHANGES_WITHIN.toMinutes())
              + " between the members.");
    }
    slow(
        found,
        EtcdReason.SLOW_FSYNC,
        Concern.SLOW_FSYNC,
        Kind.WAL_FSYNC,
        "WAL fsync",
        "Check what else uses that disk (iostat -x), and give etcd a faster, dedicated disk.");
    slow(
        found,
        EtcdReason.SLOW_COMMIT,
        Concern.SLOW_COMMIT,
        Kind.BACKEND_COMMIT,
        "backend commit",
        "Check what else uses that disk (iostat -x), such as a defragmentation or a backup, and"
            + " give etcd a faster, dedicated disk.");
    slow(
        found,
        EtcdReason.HIGH_PEER_LATENCY,
        Concern.HIGH_PEER_LATENCY,
        Kind.PEER_ROUND_TRIP,
        "a round trip between members",
        "Check the network between those nodes, port 2380, for congestion and packet loss.");
    view.disks().describe(view.latest()).ifPresent(text -> found.put(EtcdReason.SLOW_MEMBER, text));
    return found;
  }

  private void slow(
      Map<EtcdReason, String> found,
      EtcdReason reason,
      Concern concern,
      Kind kind,
      String what,
      String remedy) {
    List<String> where = new ArrayList<>();
    for (MemberResult finding : view.findings()) {
      List<Latency> slow = performance.slow(finding.member().id(), kind);
      if (!slow.isEmpty()) {
        where.add(name(finding) + peers(slow));
      }
    }
    if (view.troubles().has(concern) && !where.isEmpty()) {
      found.put(
          reason,
          "%s: %s takes longer than %d ms at the 99th percentile, in %d of %d measurements. %s"
              .formatted(
                  String.join(", ", where),
                  what,
                  Rules.slow(kind).toMillis(),
                  Rules.SLOW_MEASUREMENTS,
                  Rules.MEASUREMENTS,
                  remedy));
    }
  }

  private String peers(List<Latency> slow) {
    String peers =
        slow.stream()
            .filter(latency -> latency.peer() != 0)
            .map(latency -> title(latency.peer()))
            .collect(Collectors.joining(" and "));
    return peers.isEmpty() ? "" : " to " + peers;
  }

  private String title(long member) {
    return view.findings().stream()
        .filter(f -> f.member().id() == member)
        .map(PerformanceCondition::name)
        .findFirst()
        .orElse("member " + Member.hex(member));
  }

  /** The name of the node. The name of the member is added if it is a different one. */
  private static String name(MemberResult finding) {
    String member = finding.member().name();
    return finding.title().equals(member) || member.isEmpty()
        ? finding.title()
        : "member %s on node %s".formatted(member, finding.title());
  }
}
