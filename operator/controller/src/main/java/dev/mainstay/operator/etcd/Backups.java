package dev.mainstay.operator.etcd;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.operator.etcd.backup.BackupConditions;
import dev.mainstay.operator.etcd.backup.BackupLedger;
import dev.mainstay.operator.etcd.backup.BackupPlanner;
import dev.mainstay.operator.etcd.backup.BackupPod;
import dev.mainstay.operator.etcd.backup.BackupSettings;
import dev.mainstay.operator.etcd.backup.ClusterState;
import dev.mainstay.operator.etcd.backup.ExtraBackup;
import dev.mainstay.operator.etcd.backup.NodeProblem;
import dev.mainstay.operator.etcd.backup.UnwrittenStatus;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Layout;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The backups' part of a reconcile: it reads the pod, starts the next one, and adds the result to
 * the status. The operator may be killed at any step, because a pod is deleted only after its
 * result was written.
 *
 * @param settings null if the chart does not allow backups
 */
public record Backups(
    @Nullable BackupSettings settings,
    List<String> pullSecrets,
    BackupPods pods,
    Supplier<List<Node>> nodes,
    Supplier<Layout> layout,
    EventRecorder events,
    ObjectMapper json,
    Clock clock,
    UnwrittenStatus unwritten) {

  private static final Set<String> TYPES =
      Set.of(ConditionType.BACKUP_CURRENT.text(), ConditionType.BACKUP_RESTORABLE.text());

  /** For a process that has just started. */
  public Backups(
      @Nullable BackupSettings settings,
      List<String> pullSecrets,
      BackupPods pods,
      Supplier<List<Node>> nodes,
      Supplier<Layout> layout,
      EventRecorder events,
      ObjectMapper json,
      Clock clock) {
    this(settings, pullSecrets, pods, nodes, layout, events, json, clock, new UnwrittenStatus());
  }

  /**
   * The status with its backups.
   *
   * @param busy whether a pod runs or is about to, so that the next look should come soon
   * @param afterWrite to be run when the resource has this status
   */
  record Step(EtcdTopologyStatus status, boolean busy, Runnable afterWrite) {}

  /** {@code seen}: the observation that {@code status} describes, if it is fresh. */
  Step step(EtcdTopology topology, EtcdTopologyStatus status, Optional<EtcdObservation> seen) {
    BackupSpec spec = topology.getSpec().backup();
    BackupStatus before = topology.getStatus() == null ? null : topology.getStatus().backup();
    Runnable stop = () -> Optional.ofNullable(before).ifPresent(_ -> deletePods(topology));
    if (spec == null) {
      return new Step(with(topology, status, null, null), false, stop);
    }
    Optional<BackupConditions> refusal =
        BackupConditions.refusal(topology.getSpec(), settings, layout.get());
    if (settings == null || refusal.isPresent()) {
      return new Step(with(topology, status, null, refusal.orElseThrow()), false, stop);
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
            ExtraBackup.of(topology.getStatus(), status.drainGuard()),
            before != null && folder.equals(before.folder())
                ? unwritten.complete(name, before)
                : BackupLedger.empty(folder));
    round.run();
    BackupPlanner plan = round.planner();
    return new Step(
        with(
            topology,
            status,
            UnwrittenStatus.writable(spec, plan.status()),
            BackupConditions.of(plan)),
        round.busy() || (plan.requested() && plan.obstacle().isEmpty()),
        () -> {
          unwritten.remember(name, plan.status());
          round.ended().forEach(pods::delete);
          warn(topology, before == null ? null : before.failure(), plan.status().failure());
          warn(
              topology,
              before == null ? null : before.offsiteFailure(),
              plan.status().offsiteFailure());
          warnOfShortHistory(topology, before, plan.status());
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

  private void warnOfShortHistory(
      EtcdTopology topology, @Nullable BackupStatus before, BackupStatus now) {
    List<String> known = before == null ? List.of() : NodeProblem.shortened(before);
    List<String> added =
        NodeProblem.shortened(now).stream().filter(node -> !known.contains(node)).toList();
    if (!added.isEmpty() && !topology.getSpec().paused()) {
      events.warning(topology, EtcdReason.HISTORY_SHORTENED, NodeProblem.shortenedMessage(added));
    }
  }

  private EtcdTopologyStatus with(
      EtcdTopology topology,
      EtcdTopologyStatus status,
      @Nullable BackupStatus backups,
      @Nullable BackupConditions lines) {
    List<Condition> all = Objects.requireNonNullElse(status.conditions(), List.of());
    return status.withBackup(
        backups,
        lines == null
            ? all.stream().filter(c -> !TYPES.contains(c.type())).toList()
            : new ConditionSet(all, topology.getMetadata().getGeneration(), clock)
                .put(ConditionType.BACKUP_CURRENT, lines.current())
                .put(ConditionType.BACKUP_RESTORABLE, lines.restorable())
                .toList());
  }
}
