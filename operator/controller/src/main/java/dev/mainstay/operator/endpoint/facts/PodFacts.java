package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.operator.status.Excerpt;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a pod's status. The text for a problem does not change while the problem persists. */
public final class PodFacts {
  private static final int MAX_REASON = 300;

  /** The time with which keepalived and our own scripts begin their lines. */
  private static final Pattern TIME =
      Pattern.compile(
          "^([A-Z][a-z]{2} [A-Z][a-z]{2} [ 0-9]\\d \\d\\d:\\d\\d:\\d\\d \\d{4}:"
              + " |\\d{4}(-\\d\\d){2}T\\S+Z )");

  private PodFacts() {}

  /**
   * A text that differs for each pod and each time that it became ready; empty while it is not
   * ready. The time in it comes from the node's clock, so it can only tell two starts apart.
   */
  public static Optional<String> readyStart(Pod pod) {
    return pod.getStatus() == null || pod.getStatus().getConditions() == null
        ? Optional.empty()
        : pod.getStatus().getConditions().stream()
            .filter(c -> c.getType().equals("Ready") && c.getStatus().equals("True"))
            .findFirst()
            .map(c -> pod.getMetadata().getUid() + " " + c.getLastTransitionTime());
  }

  /** Why a container does not run, with the end of its log; empty if all of them run. */
  public static String trouble(Pod pod) {
    if (pod.getStatus() == null) {
      return "";
    }
    return Stream.of(
            pod.getStatus().getInitContainerStatuses(), pod.getStatus().getContainerStatuses())
        .filter(list -> list != null)
        .flatMap(List::stream)
        .flatMap(c -> trouble(c).stream())
        .findFirst()
        .orElse("");
  }

  private static Optional<String> trouble(ContainerStatus container) {
    ContainerState state = container.getState();
    if (state == null) {
      return Optional.empty();
    }
    if (state.getTerminated() != null && !Integer.valueOf(0).equals(code(state))) {
      return Optional.of(container.getName() + ": " + lastWords(state));
    }
    if (state.getWaiting() == null || state.getWaiting().getReason() == null) {
      return Optional.empty();
    }
    String reason = state.getWaiting().getReason();
    return Optional.of(
        container.getName()
            + ": "
            + switch (reason) {
              // The kubelet's own message counts the seconds of its back-off.
              case "CrashLoopBackOff" ->
                  container.getLastState() == null
                          || container.getLastState().getTerminated() == null
                      ? reason
                      : lastWords(container.getLastState());
              case "ErrImagePull", "ImagePullBackOff" ->
                  "image %s cannot be pulled".formatted(container.getImage());
              case "PodInitializing", "ContainerCreating" -> reason;
              default ->
                  Excerpt.start(
                      (reason + " " + text(state.getWaiting().getMessage())).strip(), MAX_REASON);
            });
  }

  private static Integer code(ContainerState state) {
    return state.getTerminated().getExitCode();
  }

  private static String lastWords(ContainerState state) {
    String words = text(state.getTerminated().getMessage());
    return "exited with code %d%s".formatted(code(state), words.isEmpty() ? "" : ", " + words);
  }

  /**
   * The message on one line. If it is long, these are the lines that HAProxy marks as alerts, or
   * else the last lines. Times are left out, because a text that changes with every restart would
   * be written to the status with every restart.
   */
  private static String text(String message) {
    if (message == null) {
      return "";
    }
    List<String> lines =
        Arrays.stream(message.split("\n"))
            .map(l -> TIME.matcher(l.strip()).replaceFirst(""))
            .filter(l -> !l.isEmpty())
            .toList();
    List<String> alerts = lines.stream().filter(l -> l.contains("ALERT")).toList();
    return alerts.isEmpty()
        ? Excerpt.lastLines(lines, MAX_REASON)
        : Excerpt.start(String.join(" ", alerts), MAX_REASON);
  }
}
