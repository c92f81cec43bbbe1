package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static dev.mainstay.operator.runtime.OperatorLoop.PODS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.training.StandInHealthPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** The stand-ins check no token, so the test sets their answers. */
@Execution(CONCURRENT)
class TokensLoopTest {
  private static final Duration CHECK = Duration.ofSeconds(15);

  @Test
  void serverThatRefusesTheTokenIsNamedAndStaysInUse(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder);
        var _ = apiServer(loop, 2);
        var third = apiServer(loop, 3)) {
      // Given
      var user = new User(loop);
      loop.start();
      user.awaitServed();
      assertThat(loop.conditions(ENDPOINTS)).containsKey("TokensAccepted");
      loop.skip(CHECK, () -> user.assertCondition("TokensAccepted", "True SameKeys", ""));
      List<String> pods = loop.names(PODS);

      // When
      third.status = 401;

      // Then
      loop.skip(
          CHECK, () -> user.assertCondition("TokensAccepted", "False KeysDiffer", "key of cp-3"));
      user.awaitServed();
      loop.eventually(
          () -> assertThat(loop.events()).contains("Warning ControlPlaneEndpoint KeysDiffer"));
      assertThat(loop.names(PODS)).isEqualTo(pods);
    }
  }

  private static StandInHealthPort apiServer(OperatorLoop loop, int node) throws Exception {
    return new StandInHealthPort(
        IpAddress.of("127.0.0." + node).socket(loop.apiPort()), "/openid/v1/jwks");
  }
}
