package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static dev.mainstay.operator.runtime.OperatorLoop.PODS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.training.Refusal;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** The stand-in has no admission control: {@code RollOutE2E} uses a real ResourceQuota. */
@Execution(CONCURRENT)
class RefusedPodLoopTest {
  @Test
  void noPodIsDeletedWhileItsReplacementWouldBeRefused(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      var user = new User(loop);
      loop.start();
      user.awaitServed();
      try (var _ = loop.refuse(Integer.MAX_VALUE, "POST", "pods", 403);
          Refusal deletions = loop.refuse(Integer.MAX_VALUE, "DELETE", "pods", 403)) {
        // When all are outdated and one is out, because stand-in pods do not prove themselves
        String old = "{'metadata': {'annotations': {'%s': 'old'}}}".formatted(Labels.CONFIG_HASH);
        for (int node = 1; node <= 3; node++) {
          user.patch(PODS, "mainstay-main-lb-a-" + node, old);
        }
        String unready = "{'status': {'conditions': [{'type': 'Ready', 'status': 'False'}]}}";
        user.patch(PODS, "mainstay-main-lb-a-2", unready);

        // Then
        loop.eventually(
            () ->
                assertThat(loop.conditions(ENDPOINTS).get("Ready"))
                    .isIn("False PodRefused", "False ReconcileFailed"));
        assertThat(deletions.refused()).isZero();
        user.await("Stalled", "True PodRefused", Refusal.MESSAGE);
      }
      loop.skip(
          Duration.ofSeconds(10),
          () -> assertThat(loop.names(PODS)).doesNotContain("mainstay-main-lb-a-2"));
    }
  }
}
