package dev.mainstay.operator.endpoint.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PodFactsTest {
  /** The kubelet reports the end of the log, so the first line may be incomplete. */
  @Test
  void troubleShowsLastLogLinesWithoutTimes() {
    // Given
    String log =
        IntStream.range(10, 40)
            .mapToObj(i -> "Sun Nov 22 00:10:%d 2026: (192.0.2.100) line %d\n".formatted(i, i))
            .collect(Collectors.joining())
            .substring(7);
    Pod pod = pod("containerStatuses: [{name: keepalived, state: {terminated: {exitCode: 137}}}]");
    var ended = pod.getStatus().getContainerStatuses().getFirst().getState().getTerminated();
    ended.setMessage(log + "2026-11-22T00:10:40Z starting keepalived");

    // When
    String trouble = PodFacts.trouble(pod);

    // Then
    assertThat(trouble)
        .startsWith("keepalived: exited with code 137, ... (192.0.2.100) line ")
        .endsWith("(192.0.2.100) line 39 starting keepalived")
        .doesNotContain("2026");
  }

  @Test
  void crashIsExplainedByEndOfLog() {
    // Given
    Pod pod =
        pod(
            """
            initContainerStatuses:
            - name: check
              state: {waiting: {reason: CrashLoopBackOff, message: back-off 40s restarting failed container}}
              lastState:
                terminated:
                  exitCode: 1
                  message: "[NOTICE] (1) : version\\n[ALERT] (1) : parsing [haproxy.cfg:12] : bad\\n"
            """);

    // Then
    assertThat(PodFacts.trouble(pod))
        .isEqualTo("check: exited with code 1, [ALERT] (1) : parsing [haproxy.cfg:12] : bad");
  }

  @Test
  void imageThatCannotBePulledIsNamed() {
    // Given
    Pod pod =
        pod(
            """
            containerStatuses:
            - name: haproxy
              image: registry.example.com/x:1
              state: {waiting: {reason: ImagePullBackOff, message: Back-off pulling image}}
            """);

    // Then
    assertThat(PodFacts.trouble(pod))
        .isEqualTo("haproxy: image registry.example.com/x:1 cannot be pulled");
  }

  private static Pod pod(String status) {
    return Serialization.unmarshal("status:\n" + status.indent(2), Pod.class);
  }
}
