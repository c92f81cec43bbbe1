package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.backends.Backend;
import dev.mainstay.operator.agent.node.FakeNode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiChecksTest {
  private static final List<Backend> SERVERS =
      List.of(
          new Backend("own", ip("192.0.2.11"), 6443), new Backend("other", ip("192.0.2.12"), 6443));

  @ParameterizedTest(name = "own {0}, other {1} after {2} ms: proven {3}, unserved {4}")
  @CsvSource({
    "200, 503, 10, true, false",
    "500, 200, 10, true, false",
    "200, 200, 600, false, false",
    "500, 500, 10, false, false",
    "401, 503, 10, false, false",
    "500, 503, 10, false, true",
    "0, 0, 10, false, true"
  })
  void onlyQuickSuccessAndCompleteSilenceAreEvidence(
      int own, int other, int millis, boolean proven, boolean unserved) {
    var time = new FakeNode();
    var checks =
        new ApiChecks(
            (backend, _) -> {
              time.sleep(millis);
              int code = backend.name().equals("own") ? own : other;
              return code == 0 ? "" : "HTTP/1.1 " + code + " \r\n\r\n";
            },
            time,
            Runnable::run);

    for (int round = 0; round < 5; round++) {
      checks.step(SERVERS, "own");
      assertThat(round < 2 && (checks.isProven() || checks.isUnserved())).isFalse();
      time.sleep(1000);
    }

    assertThat(checks.isProven()).isEqualTo(proven);
    assertThat(checks.isUnserved()).isEqualTo(unserved);
  }
}
