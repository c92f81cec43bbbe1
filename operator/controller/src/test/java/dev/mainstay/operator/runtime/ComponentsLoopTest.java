package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.CertificatesLoopTest.page;
import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.mainstay.operator.testing.FreePorts;
import dev.mainstay.operator.training.StandInHealthPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** There is one replica, so the components of the other nodes stay unknown. */
@Execution(CONCURRENT)
class ComponentsLoopTest {
  private static final Duration CHECK = Duration.ofSeconds(10);
  private static final String METRIC =
      "mainstay_component_up{component=\"kube-scheduler\",node=\"%s\"} %s";

  @Test
  void failingSchedulerIsOnResourcePageAndMetrics(@TempDir Path folder) throws Exception {
    try (var scheduler = new StandInHealthPort();
        var loop = new OperatorLoop(folder)) {
      // Given
      int port = FreePorts.next();
      loop.start(
          Map.of(
              "MAINSTAY_SCHEDULER_PORT",
              scheduler.port(),
              "MAINSTAY_HTTP_PORT",
              String.valueOf(port)));
      loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
      loop.eventually(
          () ->
              assertThat(page(port, "/metrics", "text/plain"))
                  .contains(METRIC.formatted("cp-1", 1)));

      // When
      scheduler.status = 500;

      // Then
      loop.skip(
          CHECK,
          () ->
              assertThat(loop.conditions(ENDPOINTS))
                  .containsEntry("ComponentsHealthy", "False ComponentDown"));
      loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
      loop.eventually(
          () -> assertThat(loop.events()).contains("Warning ControlPlaneEndpoint ComponentDown"));
      assertThat(page(port, "/metrics", "text/plain"))
          .contains(METRIC.formatted("cp-1", 0), METRIC.formatted("cp-2", "NaN"));
      assertThat(page(port, "/components", "application/json")).contains("DOWN");
      assertThat(page(port, "/", "text/plain"))
          .contains("kube-scheduler runs on 0 of 3 nodes; down on cp-1");
      assertThat(page(port, "/", "text/html"))
          .contains("<h1 class=\"warning\">", "<li>kube-scheduler runs on 0");
    }
  }
}
