package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** What the whole operator says about a node that its peers cannot reach. */
@Execution(CONCURRENT)
class PartialFailureLoopTest {
  private static final String EVIDENCE = "answers ARP, but no TCP handshake";

  @Test
  void nodeIsNamedAndGetsNoAddressUntilItIsRepaired(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      var user = new User(loop);
      loop.start();
      user.awaitServed();

      // When
      loop.editReports(
          report -> {
            if (!report.path("node").asText().equals("cp-2")) {
              report
                  .putArray("partialFailures")
                  .addObject()
                  .put("source", "127.0.0.2")
                  .put("demoted", false)
                  .put("evidence", EVIDENCE);
            }
          });

      // Then
      user.await("Ready", "False PartialFailure", "cp-2 " + EVIDENCE);
      user.await("FaultTolerant", "False PartialFailure", "cp-2 " + EVIDENCE);
      loop.eventually(
          () -> {
            assertThat(user.endpoint().at("/status/nodes/1/partialFailure").asText())
                .isEqualTo(EVIDENCE);
            assertThat(loop.events()).contains("Warning ControlPlaneEndpoint PartialFailure");
            assertThat(loop.metrics()).contains("evidence=\"" + EVIDENCE + "\",node=\"cp-2\"} 1");
          });

      // When
      user.patch(
          OperatorLoop.ENDPOINTS,
          "main",
          "{'metadata': {'annotations': {'mainstay.dev/switchover': 'cp-2'}}}");

      // Then
      loop.eventually(
          () ->
              assertThat(user.endpoint().at("/status/switchover/request").toString())
                  .contains("Refused", EVIDENCE));

      // When
      user.repairNodes();

      // Then
      user.awaitServed();
      loop.eventually(() -> assertThat(loop.metrics()).isNotEmpty().doesNotContain(EVIDENCE));
    }
  }
}
