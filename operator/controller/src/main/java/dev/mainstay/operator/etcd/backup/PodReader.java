package dev.mainstay.operator.etcd.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.etcd.backup.Outcome.Problem;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.backup.TakeResult;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads from a backup pod what it had to do, and how it has ended. */
public record PodReader(ObjectMapper json) {
  /** An image may have to be pulled. */
  private static final Duration TO_START = Duration.ofMinutes(5);

  /** The kubelet ends the pod at its limit. This is for a kubelet that is gone. */
  private static final Duration BEYOND_LIMIT = Duration.ofMinutes(1);

  private static final String JVM_NOTE = "NOTE: Picked up";

  /** From mainstay-copy-programs. */
  private static final String NO_PROGRAM = "The image has no program";

  private static final Set<String> HOPELESS =
      Set.of(
          "ImagePullBackOff",
          "ErrImageNeverPull",
          "InvalidImageName",
          "CreateContainerConfigError");

  /** Empty if the annotation is missing or damaged. */
  public Optional<Task> task(Pod pod) {
    return read(Labels.annotation(pod, BackupPod.TASK), Task.class).filter(t -> t.order() != null);
  }

  /** Empty while the pod is at work. {@code nodeLost}: whether its node is not ready any more. */
  public Optional<Outcome> outcome(Pod pod, Task task, boolean nodeLost, Instant now) {
    String time = pod.getMetadata().getCreationTimestamp();
    PodStatus status = status(pod);
    List<ContainerStatus> containers = containers(pod);
    TakeResult taken = result(containers, BackupPod.TAKE, TakeResult.class);
    SendResult sent = result(containers, BackupPod.SEND, SendResult.class);
    if (taken != null && (task.secret() == null || sent != null)) {
      return Optional.of(new Outcome(task, time, taken, sent, null));
    }
    boolean begun =
        containers.stream()
            .anyMatch(c -> c.getName().equals(BackupPod.TAKE) && c.getState().getWaiting() == null);
    Duration limit = taken == null ? task.localLimit() : task.limit();
    boolean late = Times.passed(time, begun ? limit.plus(BEYOND_LIMIT) : TO_START, now);
    return trouble(status, containers)
        .or(() -> nodeLost ? Optional.of("the node is not ready any more.") : Optional.empty())
        .or(() -> late ? Optional.of(lateness(pod, begun)) : Optional.empty())
        .map(
            why ->
                new Outcome(
                    task, time, taken, null, new Problem(reason(taken != null, begun), why)));
  }

  /** What the pod has done on its node, also if it is still sending. */
  public Optional<Outcome> localOutcome(Pod pod, Task task) {
    return taken(pod)
        .map(
            taken ->
                new Outcome(task, pod.getMetadata().getCreationTimestamp(), taken, null, null));
  }

  /** The pod's image of etcd, if it has turned out to lack a program. */
  public Optional<String> unusableImage(Pod pod) {
    boolean unusable =
        taken(pod).filter(TakeResult::cannotRestore).isPresent()
            || containers(pod).stream()
                .flatMap(c -> Stream.ofNullable(c.getState().getTerminated()))
                .anyMatch(end -> String.valueOf(end.getMessage()).startsWith(NO_PROGRAM));
    return pod.getSpec().getInitContainers().stream()
        .filter(c -> unusable && c.getName().equals(BackupPod.PROGRAMS))
        .map(c -> c.getImage())
        .findFirst();
  }

  private Optional<TakeResult> taken(Pod pod) {
    return Optional.ofNullable(result(containers(pod), BackupPod.TAKE, TakeResult.class));
  }

  private static PodStatus status(Pod pod) {
    return Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
  }

  /** Without the sidecars that a policy engine has added, because a backup goes on if they fail. */
  private static List<ContainerStatus> containers(Pod pod) {
    Set<String> needed = new HashSet<>(Set.of(BackupPod.TAKE, BackupPod.SEND));
    pod.getSpec().getInitContainers().stream()
        .filter(c -> !"Always".equals(c.getRestartPolicy()))
        .forEach(c -> needed.add(c.getName()));
    PodStatus status = status(pod);
    return Stream.concat(
            status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
        .filter(c -> c.getState() != null && needed.contains(c.getName()))
        .toList();
  }

  private static EtcdReason reason(boolean taken, boolean begun) {
    return taken
        ? EtcdReason.OFFSITE_FAILED
        : begun ? EtcdReason.SAVE_FAILED : EtcdReason.POD_NOT_STARTED;
  }

  private static String lateness(Pod pod, boolean begun) {
    return "the pod has not %s in time. See its Events: kubectl -n %s events --for pod/%s"
        .formatted(
            begun ? "ended" : "started",
            pod.getMetadata().getNamespace(),
            pod.getMetadata().getName());
  }

  private static Optional<String> trouble(PodStatus status, List<ContainerStatus> containers) {
    boolean ended = "Failed".equals(status.getPhase()) || "Succeeded".equals(status.getPhase());
    if (ended && status.getMessage() != null) {
      return Optional.of("the kubelet terminated the pod: " + status.getMessage());
    }
    for (ContainerStatus container : containers) {
      var waiting = container.getState().getWaiting();
      if (waiting != null && HOPELESS.contains(String.valueOf(waiting.getReason()))) {
        return Optional.of(
            "the container %s does not start: %s. Check the image %s."
                .formatted(container.getName(), waiting.getMessage(), container.getImage()));
      }
      ContainerStateTerminated end = container.getState().getTerminated();
      if (end != null && end.getExitCode() != 0) {
        List<String> log =
            Objects.requireNonNullElse(end.getMessage(), "")
                .lines()
                .filter(line -> !line.startsWith(JVM_NOTE) && !line.isBlank())
                .map(line -> line.matches(".*[.:!?]\\s*") ? line : line + ".")
                .toList();
        return Optional.of(
            "the container %s exited with status %d (%s). %s"
                .formatted(
                    container.getName(),
                    end.getExitCode(),
                    end.getReason(),
                    Excerpt.lastLines(log, 500))
                .strip());
      }
    }
    return ended ? Optional.of("the pod terminated without a result.") : Optional.empty();
  }

  private <T> @Nullable T result(List<ContainerStatus> containers, String name, Class<T> type) {
    return containers.stream()
        .filter(c -> c.getName().equals(name))
        .flatMap(c -> Stream.ofNullable(c.getState().getTerminated()))
        .filter(end -> end.getExitCode() == 0)
        .flatMap(end -> read(end.getMessage(), type).stream())
        .findFirst()
        .orElse(null);
  }

  /** Unknown fields are from a newer version, which has led before. */
  private <T> Optional<T> read(@Nullable String text, Class<T> type) {
    try {
      return text == null
          ? Optional.empty()
          : Optional.ofNullable(
              json.readerFor(type)
                  .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                  .readValue(text));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
