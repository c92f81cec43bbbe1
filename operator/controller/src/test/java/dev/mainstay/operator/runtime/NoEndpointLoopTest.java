package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** A cluster behind an external load balancer has only an EtcdTopology. */
@Execution(CONCURRENT)
class NoEndpointLoopTest {
  @Test
  void replicaKnowsTheOtherApiServersAndHasNoMetricOfAnEndpoint(@TempDir Path folder)
      throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      loop.objects().delete(OperatorLoop.ENDPOINTS, "main");

      // When
      loop.start();

      // Then
      loop.eventually(
          () ->
              assertThat(loop.keptTargets().nodeAddresses())
                  .containsOnlyKeys("cp-1", "cp-2", "cp-3"));
      loop.eventually(
          () ->
              assertThat(loop.metrics())
                  .contains("mainstay_condition{")
                  .doesNotContain("mainstay_endpoint_", "ControlPlaneEndpoint"));
    }
  }
}
