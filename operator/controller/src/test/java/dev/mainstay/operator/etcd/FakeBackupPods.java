package dev.mainstay.operator.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.etcd.backup.BackupSamples;
import dev.mainstay.operator.etcd.backup.PodReader;
import dev.mainstay.operator.etcd.backup.Task;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.KeyHash;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import dev.mainstay.operator.protocol.backup.SendResult;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The one backup pod, with a kubelet that ends it when a test says so. */
final class FakeBackupPods implements BackupPods {
  private static final ObjectMapper JSON = new ObjectMapper();

  final List<Pod> created = new ArrayList<>();
  @Nullable Pod pod;
  @Nullable String refusal;
  @Nullable BackupFailure takeFailure;
  @Nullable BackupFailure sendFailure;
  boolean membersAgree = true;
  boolean staticPods = true;
  private final Map<String, ProvenBackup> disks = new HashMap<>();
  private final Clock clock;

  FakeBackupPods(Clock clock) {
    this.clock = clock;
  }

  static Task task(Pod pod) {
    return new PodReader(JSON).task(pod).orElseThrow();
  }

  List<Task> backups() {
    return created.stream().map(FakeBackupPods::task).filter(Task::takesBackup).toList();
  }

  /** Ends the pod as its programs would. */
  void finish() {
    if (pod == null || pod.getStatus() != null) {
      return;
    }
    Task task = task(pod);
    boolean takes = task.takesBackup() && takeFailure == null;
    if (takes) {
      disks.put(task.node(), BackupSamples.proven(task.node(), clock.instant()));
    }
    ProvenBackup newest = disks.get(task.node());
    var taken =
        new TakeResult(
            task.takesBackup() ? takeFailure : null,
            newest,
            newest == null ? 0 : 1,
            takes ? new KeyHash("3.6.0", created.size(), 0, 1) : null,
            (takes && task.order().snapshot().compareWith() != null) ? membersAgree : null,
            null);
    var sent =
        new SendResult(
            newest == null || sendFailure != null ? null : newest.name(), 5, sendFailure);
    pod.setStatus(
        new PodStatusBuilder()
            .withPhase("Succeeded")
            .withContainerStatuses(
                ended("take", 0, JSON.valueToTree(taken).toString()),
                ended("send", 0, JSON.valueToTree(sent).toString()))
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
    return Optional.ofNullable(pod);
  }

  @Override
  public Optional<String> create(Pod wanted) {
    assertThat(pod).as("the pod before").isNull();
    if (refusal == null) {
      wanted
          .getMetadata()
          .setCreationTimestamp(clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
      pod = wanted;
      created.add(wanted);
    }
    return Optional.ofNullable(refusal);
  }

  @Override
  public void delete(Pod old) {
    pod = null;
  }

  @Override
  public Optional<String> etcdImage(String node) {
    return staticPods ? Optional.of("etcd:" + node) : Optional.empty();
  }
}
