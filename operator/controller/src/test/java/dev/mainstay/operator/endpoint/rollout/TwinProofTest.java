package dev.mainstay.operator.endpoint.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a load balancer must prove before the roll-out continues. */
class TwinProofTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 | true  |
          1 | true  |
          3 | false | no request gets through it to an API server
          0 | true  | it reaches no API server
          0 | false | it reaches no API server
          # an older configuration makes no request through itself
          3 |       |
          """)
  void loadBalancerIsProvenWhenRequestReachesApiServer(
      int backendsUp, @Nullable Boolean passes, @Nullable String doubt) {
    var twin = new LoadBalancer(true, backendsUp, "h", passes, Map.of(), List.of());

    assertThat(RolloutReadiness.silent(twin).orElse(null)).isEqualTo(doubt);
  }
}
