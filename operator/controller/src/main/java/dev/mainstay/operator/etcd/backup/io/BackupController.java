package dev.mainstay.operator.etcd.backup.io;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.backup.BackupConditions;
import dev.mainstay.operator.etcd.backup.BackupHealth;
import dev.mainstay.operator.etcd.backup.BackupLedger;
import dev.mainstay.operator.etcd.backup.BackupPlanner;
import dev.mainstay.operator.etcd.backup.BackupPod;
import dev.mainstay.operator.etcd.backup.BackupReport;
import dev.mainstay.operator.etcd.backup.BackupSettings;
import dev.mainstay.operator.etcd.backup.ChangedKeys;
import dev.mainstay.operator.etcd.backup.ClusterState;
import dev.mainstay.operator.etcd.backup.ExtraBackup;
import dev.mainstay.operator.etcd.backup.NodeProblem;
import dev.mainstay.operator.etcd.backup.OldData;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Layout;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The backups' part of a reconcile: it reads the pod, starts the next one, and adds the result to
 * the status. The operator may be killed at any step, because a pod is deleted only after its
 * result was written.
 *
 * @param settings null if the chart does not allow backups
 */
public record BackupController(
    @Nullable BackupSettings settings,
    List<String> pullSecrets,
    BackupPods pods,
    Supplier<List<Node>> nodes,
    Supplier<Layout> layout,
    EventRecorder events,
    ObjectMapper json,
    Clock clock) {

  /**
   * Reads the pod and starts the next one.
   *
   * @param guard the drain guard's state in this reconcile
   * @param seen the latest observation, if it is fresh
   */
  public FeaturePlan<BackupReport> plan(
      EtcdTopology topology, @Nullable GuardStatus guard, Optional<EtcdObservation> seen) {
    BackupSpec asked = topology.getSpec().backup();
    BackupSpec spec = asked == null ? BackupSpec.DEFAULT : asked;
    BackupStatus before = topology.getStatus() == null ? null : topology.getStatus().backup();
    Runnable stop = () -> Optional.ofNullable(before).ifPresent(_ -> deletePods(topology));
    if (Boolean.FALSE.equals(spec.enabled())) {
      var off =
          BackupHealth.off("spec.backup.enabled is false. Remove that field to turn backups on.");
      return FeaturePlan.of(new BackupReport(null, null, off), null, stop);
    }
    Optional<BackupConditions> refusal =
        BackupConditions.refusal(topology.getSpec(), settings, layout.get());
    if (settings == null || refusal.isPresent()) {
      String why = refusal.orElseThrow().current().message();
      return FeaturePlan.of(
          asked == null
              ? new BackupReport(null, null, BackupHealth.off(why))
              : new BackupReport(null, refusal.get(), BackupHealth.refused(why)),
          null,
          stop);
    }
    String name = topology.getMetadata().getName();
    String folder = settings.folder(name, topology.getSpec());
    var round =
        new BackupRound(
            this,
            topology,
            spec,
            settings,
            seen.map(s -> ClusterState.of(topology.getSpec(), s, nodes))
                .orElse(ClusterState.UNKNOWN),
            ExtraBackup.of(topology.getStatus(), guard),
            before != null && folder.equals(before.folder()) ? before : BackupLedger.empty(folder));
    round.run();
    BackupPlanner plan = round.planner();
    BackupConditions conditions = BackupConditions.of(plan);
    return FeaturePlan.of(
        new BackupReport(
            plan.status().withExtraTime(plan.extra().lastTime()),
            conditions,
            BackupHealth.of(plan, conditions.current(), topology.getStatus())),
        round.busy() || (plan.requested() && plan.obstacle().isEmpty()) ? FeaturePlan.SOON : null,
        () -> {
          round.ended().forEach(pods::delete);
          warn(topology, before == null ? null : before.failure(), plan.status().failure());
          warn(
              topology,
              before == null ? null : before.offsiteFailure(),
              plan.status().offsiteFailure());
          warnOfShortHistory(topology, before, plan.status());
          warnOfOldData(topology, conditions);
          if (ChangedKeys.grew(before, plan.status()) && !topology.getSpec().paused()) {
            events.warning(topology, EtcdReason.KEYS_CHANGED, ChangedKeys.message(plan.status()));
          }
        });
  }

  private void deletePods(EtcdTopology topology) {
    pods.get(BackupPod.name(topology.getMetadata())).ifPresent(pods::delete);
    pods.get(BackupPod.localName(topology.getMetadata())).ifPresent(pods::delete);
  }

  private void warn(EtcdTopology topology, @Nullable Failure before, @Nullable Failure now) {
    if (now != null && !now.equals(before) && !topology.getSpec().paused()) {
      events.warning(topology, BackupConditions.reason(now), now.message());
    }
  }

  private void warnOfOldData(EtcdTopology topology, BackupConditions now) {
    OldData.added(topology.getStatus(), now.warnings()).stream()
        .filter(_ -> !topology.getSpec().paused())
        .forEach(one -> events.warning(topology, EtcdReason.OLD_DATA_KEPT, one.message()));
  }

  private void warnOfShortHistory(
      EtcdTopology topology, @Nullable BackupStatus before, BackupStatus now) {
    List<String> known = before == null ? List.of() : NodeProblem.shortened(before);
    List<String> added =
        NodeProblem.shortened(now).stream().filter(node -> !known.contains(node)).toList();
    if (!added.isEmpty() && !topology.getSpec().paused()) {
      events.warning(topology, EtcdReason.HISTORY_SHORTENED, NodeProblem.shortenedMessage(added));
    }
  }
}
