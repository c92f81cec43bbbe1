package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.etcd.backup.io.BackupPods;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.protocol.backup.KeyHash;
import dev.mainstay.operator.protocol.backup.NodeCertificate;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import dev.mainstay.operator.protocol.backup.TakeResult;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The backup pods, with a kubelet that ends them when a test says so. */
public final class FakeBackupPods implements BackupPods {
  private static final ObjectMapper JSON = new ObjectMapper();

  final List<Pod> created = new ArrayList<>();
  @Nullable Pod pod;
  @Nullable Pod second;
  boolean slowUpload;
  boolean refusesDeletion;
  boolean refusesPriority;
  boolean refusesData;
  @Nullable String etcdImage;
  final Map<String, List<NodeCertificate>> certificates = new HashMap<>();
  @Nullable StoreVersion secret = new StoreVersion("2000-01-01T00:00:00Z", 0, List.of("target"));
  final Map<String, StoreVersion> newerSecrets = new HashMap<>();
  List<String> limitedNodes = List.of();
  final Map<String, String> keyDigests = new HashMap<>();
  final Map<String, String> oldData = new HashMap<>();
  List<String> fullNodes = List.of();
  List<String> shortenedNodes = List.of();
  final Map<String, List<KeyChange>> keyChanges = new HashMap<>();
  List<String> imagesWithoutEtcdutl = List.of();
  @Nullable String refusal;
  @Nullable BackupFailure takeFailure;
  @Nullable BackupFailure sendFailure;
  boolean membersAgree = true;
  List<String> withoutStaticPod = List.of();
  private final Map<String, ProvenBackup> disks = new HashMap<>();
  private final Map<String, String> oldest = new HashMap<>();
  private final Map<String, ProvenBackup> outboxes = new HashMap<>();
  private final Clock clock;

  public FakeBackupPods(Clock clock) {
    this.clock = clock;
  }

  static Task task(Pod pod) {
    return new PodReader(JSON).task(pod).orElseThrow();
  }

  List<Task> backups() {
    return created.stream().map(FakeBackupPods::task).filter(Task::takesBackup).toList();
  }

  static String image(Pod pod) {
    return pod.getSpec().getInitContainers().get(1).getImage();
  }

  static boolean mountsData(Pod pod) {
    return pod.getSpec().getVolumes().stream().anyMatch(v -> v.getName().equals("data"));
  }

  /** Ends the pods as their programs would. */
  void finish() {
    for (Pod each : Stream.of(pod, second).filter(Objects::nonNull).toList()) {
      if (each.getStatus() == null) {
        take(each);
      }
      if (each.getStatus().getPhase().equals("Running") && !slowUpload) {
        send(each);
      }
    }
  }

  private void take(Pod running) {
    Task task = task(running);
    boolean cannotRestore = task.takesBackup() && imagesWithoutEtcdutl.contains(image(running));
    BackupFailure failure = takeFailure;
    if (cannotRestore) {
      failure = new BackupFailure(BackupFailure.Cause.RESTORE_FAILED, "no etcdutl.");
    } else if (fullNodes.contains(task.node())) {
      failure = new BackupFailure(BackupFailure.Cause.DISK_FULL, "full.");
    }
    boolean takes = task.takesBackup() && failure == null;
    if (takes) {
      disks.put(task.node(), BackupSamples.proven(task.node(), clock.instant()));
      oldest.putIfAbsent(task.node(), disks.get(task.node()).time());
    }
    ProvenBackup newest = disks.get(task.node());
    var taken =
        new TakeResult(
            task.takesBackup() ? failure : null,
            newest,
            newest == null ? 0 : 1,
            takes ? new KeyHash("3.6.0", created.size(), 0, 1) : null,
            (takes && task.order().snapshot().compareWith() != null) ? membersAgree : null,
            null,
            oldest.get(task.node()),
            takes ? "tools of " + image(running) : null,
            cannotRestore,
            shortenedNodes.contains(task.node()),
            keyChanges.getOrDefault(task.node(), List.of()),
            mountsData(running) ? oldData.get(task.node()) : null,
            limitedNodes.contains(task.node()),
            keyDigests.get(task.node()),
            newerSecrets.get(task.node()),
            certificates.get(task.node()));
    outboxes.put(running.getMetadata().getName(), newest);
    running.setStatus(
        new PodStatusBuilder()
            .withPhase("Running")
            .withContainerStatuses(ended("take", 0, JSON.valueToTree(taken).toString()))
            .build());
  }

  private void send(Pod running) {
    ProvenBackup newest = outboxes.get(running.getMetadata().getName());
    var sent =
        new SendResult(
            newest == null || sendFailure != null ? null : newest.name(), 5, sendFailure);
    running.setStatus(
        new PodStatusBuilder(running.getStatus())
            .withPhase("Succeeded")
            .addToContainerStatuses(ended("send", 0, JSON.valueToTree(sent).toString()))
            .build());
  }

  static ContainerStatus ended(String name, int status, String message) {
    return new ContainerStatusBuilder()
        .withName(name)
        .withNewState()
        .withNewTerminated()
        .withExitCode(status)
        .withReason("Error")
        .withMessage(message)
        .endTerminated()
        .endState()
        .build();
  }

  @Override
  public Optional<Pod> get(String name) {
    return Optional.ofNullable(isSecond(name) ? second : pod);
  }

  @Override
  public Optional<String> create(Pod wanted) {
    String name = wanted.getMetadata().getName();
    assertThat(get(name)).as("the pod before").isEmpty();
    assertThat(second).as("the second pod").isNull();
    if (refusesPriority && wanted.getSpec().getPriorityClassName() != null) {
      return Optional.of("insufficient quota to match these scopes");
    }
    if (refusesData && mountsData(wanted)) {
      return Optional.of("this hostPath is not allowed");
    }
    if (refusal == null) {
      wanted
          .getMetadata()
          .setCreationTimestamp(clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
      put(name, wanted);
      created.add(wanted);
    }
    return Optional.ofNullable(refusal);
  }

  @Override
  public void delete(Pod old) {
    if (refusesDeletion) {
      throw new IllegalStateException("a webhook denies it");
    }
    put(old.getMetadata().getName(), null);
  }

  @Override
  public Optional<EtcdPod> etcdPod(String node) {
    return withoutStaticPod.contains(node)
        ? Optional.empty()
        : Optional.of(
            new EtcdPod(
                Objects.requireNonNullElse(etcdImage, "etcd:" + node),
                new EtcdPod.Data("/data", "/data/etcd")));
  }

  @Override
  public Optional<StoreVersion> store(String name) {
    return Optional.ofNullable(secret);
  }

  private void put(String name, @Nullable Pod value) {
    if (isSecond(name)) {
      second = value;
    } else {
      pod = value;
    }
  }

  private static boolean isSecond(String name) {
    return name.endsWith("-local");
  }
}
