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
import dev.mainstay.operator.etcd.backup.Outcome;
import dev.mainstay.operator.etcd.backup.PodReader;
import dev.mainstay.operator.etcd.backup.Task;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Layout;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The backups' part of a reconcile: it reads the pod, starts the next one, and adds the result to
 * the status. It remembers nothing, so the operator may be killed at any step. A pod is deleted
 * only after its result was written.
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
    Clock clock) {

  private static final Set<String> TYPES =
      Set.of(ConditionType.BACKUP_CURRENT.text(), ConditionType.BACKUP_RESTORABLE.text());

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
    Runnable stop =
        () -> Optional.ofNullable(before).flatMap(_ -> pod(topology)).ifPresent(pods::delete);
    if (spec == null) {
      return new Step(with(topology, status, null, null), false, stop);
    }
    Optional<BackupConditions> refusal =
        BackupConditions.refusal(topology.getSpec(), settings, layout.get());
    if (settings == null || refusal.isPresent()) {
      return new Step(with(topology, status, null, refusal.orElseThrow()), false, stop);
    }
    String folder = settings.folder(topology.getMetadata().getName(), topology.getSpec());
    var run =
        new Run(
            topology,
            spec,
            settings,
            seen.map(s -> ClusterState.of(topology.getSpec(), s, nodes))
                .orElse(ClusterState.UNKNOWN),
            before != null && folder.equals(before.folder()) ? before : BackupLedger.empty(folder));
    pod(topology).ifPresentOrElse(run::follow, run::start);
    BackupPlanner plan = run.planner();
    return new Step(
        with(topology, status, plan.status(), BackupConditions.of(plan)),
        run.busy || (plan.requested() && plan.obstacle().isEmpty()),
        () -> {
          Optional.ofNullable(run.ended).ifPresent(pods::delete);
          warn(topology, before == null ? null : before.failure(), plan.status().failure());
          warn(
              topology,
              before == null ? null : before.offsiteFailure(),
              plan.status().offsiteFailure());
        });
  }

  private Optional<Pod> pod(EtcdTopology topology) {
    return pods.get(BackupPod.name(topology.getMetadata()));
  }

  private void warn(EtcdTopology topology, @Nullable Failure before, @Nullable Failure now) {
    if (now != null && !now.equals(before) && !topology.getSpec().paused()) {
      events.warning(topology, BackupConditions.reason(now), now.message());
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

  /** One reconcile of a resource whose backups are allowed. */
  private final class Run {
    private final EtcdTopology topology;
    private final BackupSpec spec;
    private final BackupSettings allowed;
    private final ClusterState cluster;
    private final Instant now = clock.instant();
    private BackupStatus status;
    private @Nullable Task running;
    private @Nullable Pod ended;
    private boolean busy;

    Run(
        EtcdTopology topology,
        BackupSpec spec,
        BackupSettings allowed,
        ClusterState cluster,
        BackupStatus status) {
      this.topology = topology;
      this.spec = spec;
      this.allowed = allowed;
      this.cluster = cluster;
      this.status = status;
    }

    BackupPlanner planner() {
      String request = Labels.annotation(topology, Labels.BACKUP);
      String runningOn = running != null && running.takesBackup() ? running.node() : null;
      return new BackupPlanner(
          topology.getMetadata().getName(),
          topology.getSpec().external() == null,
          spec,
          allowed,
          BackupLedger.current(
              status, spec, cluster.nodes(), allowed.store(spec).orElse(null), runningOn, now),
          request == null ? null : Excerpt.cut(request, 253),
          cluster,
          now);
    }

    void follow(Pod pod) {
      var reader = new PodReader(json);
      Task task = reader.task(pod).orElse(null);
      busy = true;
      boolean known = !cluster.clusterId().isEmpty();
      // Each backup contains the pod that took it, so a restored cluster has that pod again.
      if (task == null || (known && !cluster.clusterId().equals(task.order().clusterId()))) {
        ended = pod;
        return;
      }
      Optional<Outcome> outcome =
          known
              ? reader.outcome(pod, task, !cluster.ready().contains(task.node()), now)
              : Optional.empty();
      if (outcome.isPresent()) {
        status = BackupLedger.after(status, outcome.get(), now);
        ended = pod;
      } else {
        running = task;
      }
    }

    void start() {
      Task task = planner().next().orElse(null);
      if (task == null) {
        return;
      }
      busy = true;
      Optional<String> refusal = create(task);
      if (refusal.isEmpty()) {
        running = task;
      } else {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        status = BackupLedger.after(status, Outcome.notStarted(task, time, refusal.get()), now);
      }
    }

    private Optional<String> create(Task task) {
      String image =
          (task.order().stacked() ? pods.etcdImage(task.node()) : Optional.<String>empty())
              .orElse(allowed.etcdImage());
      if (image.isEmpty()) {
        return Optional.of(
            ("there is no static pod etcd-%s in kube-system, so etcd's image is not known. If etcd"
                    + " runs in another way, name an image of it in the chart's value backup.image.")
                .formatted(task.node()));
      }
      boolean ipv6Only =
          nodes.get().stream()
              .filter(node -> node.name().equals(task.node()))
              .flatMap(node -> node.internalIp().stream())
              .anyMatch(address -> address.family() == Family.IPV6);
      Pod pod =
          new BackupPod(allowed, pullSecrets, json, ipv6Only)
              .of(topology.getMetadata(), topology.getSpec(), task, image);
      return pods.create(pod).map(why -> "the API server has refused the pod: " + why);
    }
  }
}
