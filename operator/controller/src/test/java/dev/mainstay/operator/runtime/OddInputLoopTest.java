package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

@Execution(CONCURRENT)
class OddInputLoopTest {
  @Test
  void longSwitchoverRequestIsRefusedOnceAndAllElseGoesOn(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      var user = new User(loop);
      loop.start();
      user.awaitServed();

      // When
      user.patch(
          OperatorLoop.ENDPOINTS,
          "main",
          "{'metadata': {'annotations': {'mainstay.dev/switchover': 'a\\n\\u001b%s'}}}"
              .formatted("😀".repeat(200)));

      // Then
      loop.eventually(
          () -> {
            var request = user.endpoint().at("/status/switchover/request");
            assertThat(request.path("result").asText()).isEqualTo("Refused");
            assertThat(request.path("node").asText()).matches("a  (😀){100,123}\\.\\.\\.");
            assertThat(request.path("message").asText()).contains("Name one of these");
          });
      user.awaitServed();
      assertThat(loop.events()).containsOnlyOnce("Warning ControlPlaneEndpoint SwitchoverRefused");
    }
  }
}
