package dev.mainstay.operator.etcd.backup.io;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.etcd.backup.BackupLedger;
import dev.mainstay.operator.etcd.backup.BackupPlanner;
import dev.mainstay.operator.etcd.backup.BackupPod;
import dev.mainstay.operator.etcd.backup.BackupSettings;
import dev.mainstay.operator.etcd.backup.ClusterState;
import dev.mainstay.operator.etcd.backup.EtcdPod;
import dev.mainstay.operator.etcd.backup.ExtraBackup;
import dev.mainstay.operator.etcd.backup.Outcome;
import dev.mainstay.operator.etcd.backup.PodReader;
import dev.mainstay.operator.etcd.backup.Task;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One reconcile of a resource whose backups are allowed. */
final class BackupRound {
  /** A request waits this long for a pod that sends, so that its own backup is sent at once too. */
  private static final Duration SLOW_UPLOAD = Duration.ofMinutes(1);

  private final BackupController backups;
  private final PodReader reader;
  private final EtcdTopology topology;
  private final BackupSpec spec;
  private final BackupSettings allowed;
  private final ClusterState cluster;
  private final Instant now;
  private final @Nullable StoreVersion secret;
  private final List<Pod> ended = new ArrayList<>();
  private BackupStatus status;
  private ExtraBackup extra;
  private @Nullable Task running;

  /** The creation time of the pod whose backup is in the status before its upload has ended. */
  private @Nullable String uploadingSince;

  private @Nullable Task uploading;
  private boolean busy;

  BackupRound(
      BackupController backups,
      EtcdTopology topology,
      BackupSpec spec,
      BackupSettings allowed,
      ClusterState cluster,
      ExtraBackup extra,
      BackupStatus status) {
    this.backups = backups;
    this.reader = new PodReader(backups.json());
    this.now = backups.clock().instant();
    this.topology = topology;
    this.spec = spec;
    this.allowed = allowed;
    this.cluster = cluster;
    this.extra = extra;
    this.status = status;
    this.secret = allowed.store(spec).flatMap(backups.pods()::store).orElse(null);
  }

  /** Reads the pods, and starts the next one if none is at work on a node. */
  void run() {
    Optional<Pod> first = backups.pods().get(BackupPod.name(topology.getMetadata()));
    Optional<Pod> local = backups.pods().get(BackupPod.localName(topology.getMetadata()));
    uploadingSince =
        first
            .map(BackupRound::created)
            .filter(time -> time.equals(status.uploadingSince()))
            .orElse(null);
    first.ifPresent(pod -> follow(pod, uploadingSince != null));
    local.ifPresent(pod -> follow(pod, false));
    if (!busy) {
      start();
    }
  }

  /** Whether the next look should come soon. */
  boolean busy() {
    return busy || uploading != null;
  }

  /** The pods to delete when the status is written. */
  List<Pod> ended() {
    return ended;
  }

  BackupPlanner planner() {
    return planner(status);
  }

  private BackupPlanner planner(BackupStatus of) {
    boolean beingAnswered = uploading != null && Objects.equals(uploading.request(), request());
    String runningOn = running != null && running.takesBackup() ? running.node() : null;
    return new BackupPlanner(
        topology.getMetadata().getName(),
        topology.getSpec().external() == null,
        spec,
        allowed,
        BackupLedger.current(
            of,
            spec,
            cluster.nodes(),
            allowed.store(spec).orElse(null),
            runningOn,
            uploadingSince,
            now),
        beingAnswered ? null : request(),
        cluster,
        extra,
        secret,
        now);
  }

  private @Nullable String request() {
    String request = Labels.annotation(topology, Labels.BACKUP);
    return request == null ? null : Excerpt.line(request, 253, "");
  }

  /** {@code recorded}: whether the status has the pod's backup already, and perhaps later ones. */
  private void follow(Pod pod, boolean recorded) {
    Task task = reader.task(pod).orElse(null);
    boolean known = !cluster.clusterId().isEmpty();
    // Each backup contains the pod that took it, so a restored cluster has that pod again.
    if (task == null
        || (known && !cluster.clusterId().equals(task.order().clusterId()))
        || (known && switchImage(pod, task))) {
      end(pod);
      return;
    }
    Optional<Outcome> outcome =
        known
            ? reader.outcome(pod, task, !cluster.ready().contains(task.node()), now)
            : Optional.empty();
    boolean evicted = pod.getMetadata().getDeletionTimestamp() != null;
    if (evicted && outcome.map(Outcome::broken).isPresent()) {
      // A drain is no failure. The next pod does what this one has not finished.
      if (!recorded && outcome.get().taken() != null) {
        status = BackupLedger.afterTake(status, outcome.get());
      }
      end(pod);
    } else if (outcome.isPresent()) {
      String answered = Objects.equals(task.request(), request()) ? task.request() : null;
      status =
          recorded
              ? BackupLedger.afterSend(status, outcome.get(), answered)
              : BackupLedger.after(status, outcome.get());
      end(pod);
    } else if (recorded) {
      uploading = task;
    } else {
      busy = true;
      running = task;
      if (known) {
        reader.localOutcome(pod, task).ifPresent(this::recordIfSlow);
      }
    }
    extra = extra.after(task, created(pod), status);
  }

  private void end(Pod pod) {
    ended.add(pod);
    busy = true;
  }

  /** The next pod starts only in a later round, when this is written. */
  private void recordIfSlow(Outcome local) {
    BackupStatus with = BackupLedger.afterTake(status, local);
    if (Instant.parse(local.time()).plus(SLOW_UPLOAD).isBefore(now) || planner(with).due()) {
      status = with;
      uploadingSince = local.time();
      running = null;
    }
  }

  /** Returns whether the pod's task is to be repeated at once with another image. */
  private boolean switchImage(Pod pod, Task task) {
    String image = reader.unusableImage(pod).orElse(null);
    if (image == null || image.equals(allowed.etcdImage())) {
      return false;
    }
    status = BackupLedger.withUnusableImage(status, task, created(pod), image);
    return allowed.replacementOf(image).isPresent();
  }

  private String usable(String image) {
    return allowed
        .replacementOf(image)
        .filter(_ -> status.nodes().stream().anyMatch(node -> image.equals(node.unusableImage())))
        .orElse(image);
  }

  private static String created(Pod pod) {
    return pod.getMetadata().getCreationTimestamp();
  }

  private void start() {
    Task task = planner().next().orElse(null);
    if (task == null) {
      return;
    }
    busy = true;
    Optional<String> refusal = create(task);
    if (refusal.isEmpty()) {
      running = task;
    } else {
      String time = Timestamps.format(now);
      status = BackupLedger.after(status, Outcome.notStarted(task, time, refusal.get()));
    }
  }

  private Optional<String> create(Task task) {
    Optional<EtcdPod> etcd =
        task.order().stacked() ? backups.pods().etcdPod(task.node()) : Optional.empty();
    String image = etcd.map(EtcdPod::image).map(this::usable).orElse(allowed.etcdImage());
    if (image.isEmpty()) {
      return Optional.of(
          ("there is no static pod etcd-%s in kube-system, so etcd's image is not known. If etcd"
                  + " runs in another way, name an image of it in the chart's value backup.image.")
              .formatted(task.node()));
    }
    // Only a running member proves that its volume exists. No backup may depend on that mount, so
    // it is left out after a pod that has not started, and where a policy refuses it.
    Failure failure = status.failure();
    boolean stuck = failure != null && failure.reason().equals(EtcdReason.POD_NOT_STARTED.text());
    EtcdPod.Data data = etcd.filter(_ -> task.joined() && !stuck).map(EtcdPod::data).orElse(null);
    Optional<String> refusal = create(task, image, data);
    return refusal.isPresent() && data != null ? create(task, image, null) : refusal;
  }

  private Optional<String> create(Task task, String image, EtcdPod.@Nullable Data data) {
    var node = backups.nodes().get().stream().filter(n -> n.name().equals(task.node())).findFirst();
    boolean ipv6Only =
        node.flatMap(n -> n.internalIp()).filter(ip -> ip.family() == Family.IPV6).isPresent();
    Pod pod =
        new BackupPod(allowed, backups.pullSecrets(), backups.json(), ipv6Only, data)
            .of(topology.getMetadata(), topology.getSpec(), task, image);
    if (uploading != null) {
      pod.getMetadata().setName(BackupPod.localName(topology.getMetadata()));
    }
    // Under disk pressure the kubelet admits only critical pods, and this one frees space. At other
    // times it would evict a pod for a critical one, on a node that has its most pods.
    if (node.filter(n -> n.underPressure()).isPresent()) {
      Pod critical =
          new PodBuilder(pod)
              .editSpec()
              .withPriorityClassName("system-cluster-critical")
              .endSpec()
              .build();
      // A quota or a policy may forbid the class.
      if (backups.pods().create(critical).isEmpty()) {
        return Optional.empty();
      }
    }
    return backups.pods().create(pod).map(why -> "the API server rejected the pod: " + why);
  }
}
