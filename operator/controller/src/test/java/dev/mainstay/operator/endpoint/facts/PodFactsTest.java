package dev.mainstay.operator.endpoint.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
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
    var pod =
        new PodBuilder()
            .withNewStatus()
            .addNewContainerStatus()
            .withName("keepalived")
            .withNewState()
            .withNewTerminated()
            .withExitCode(137)
            .withMessage(log + "2026-11-22T00:10:40Z starting keepalived")
            .endTerminated()
            .endState()
            .endContainerStatus()
            .endStatus()
            .build();

    // When
    String trouble = PodFacts.trouble(pod);

    // Then
    assertThat(trouble)
        .startsWith("keepalived: ended with code 137, ... (192.0.2.100) line ")
        .endsWith("(192.0.2.100) line 39 starting keepalived")
        .doesNotContain("2026");
  }
}
