package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.agent.pool.PoolNode.INSTANCE;
import static dev.mainstay.operator.agent.pool.PoolNode.config;
import static dev.mainstay.operator.agent.pool.PoolNode.use;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether kube-proxy can serve an address that two Services with the policy Local share. */
class LocalPodReadinessTest {
  @ParameterizedTest(name = "second has pods: {0}, {1} ms ago; released {2} at {3} ms: {4}")
  @CsvSource({
    "true, 0, false, 0, BACKUP",
    "false, 0, true, 0, NO_POD",
    "true, 119999, false, 500000, BACKUP",
    "true, 120000, true, 500000, NO_POD",
    ", 0, false, 0, NO_POD",
    ", 0, true, 119999, BACKUP",
    ", 0, true, 120000, NO_POD"
  })
  void lastAnswerCountsForTwoMinutes(
      Boolean pods, int age, boolean released, long now, State state) {
    // Given
    AssignedAddress assignment =
        AssignedAddress.of(config(List.of(INSTANCE), use(1, 2)), "a", List.of(), 0).getFirst();
    var results =
        new HashMap<>(
            Map.of(
                new LocalPodReadiness.Port(Family.IPV4, 1),
                new LocalPodReadiness.Result(true, now)));
    if (pods != null) {
      results.put(
          new LocalPodReadiness.Port(Family.IPV4, 2),
          new LocalPodReadiness.Result(pods, now - age));
    }

    // Then
    assertThat(LocalPodReadiness.of(assignment, released, results, now)).isEqualTo(state);
  }
}
