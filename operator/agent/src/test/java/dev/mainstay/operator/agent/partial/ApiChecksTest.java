package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.backends.Backend;
import dev.mainstay.operator.agent.backends.FakeLoadBalancers;
import dev.mainstay.operator.agent.backends.HealthChecks;
import dev.mainstay.operator.agent.backends.SimulatedThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiChecksTest {
  private static final List<Backend> SERVERS =
      List.of(
          new Backend("own", ip("192.0.2.11"), 6443), new Backend("other", ip("192.0.2.12"), 6443));

  @AutoClose private final SimulatedThreads time = new SimulatedThreads();
  private final List<Backend> checked = new ArrayList<>();

  @ParameterizedTest(name = "own {0}, other {1} after {2} ms: proven {3}, unserved {4}")
  @CsvSource({
    "200, 503, 10, true, false",
    "500, 200, 10, true, false",
    "200, 200, 600, false, false",
    "500, 500, 10, false, false",
    "401, 503, 10, false, false",
    "500, 503, 10, false, true",
    "0, 0, 10, false, true",
    "200, 200, 3500, false, true",
    "0, 0, 40000, false, true"
  })
  void onlyQuickSuccessAndCompleteSilenceAreEvidence(
      int own, int other, int millis, boolean proven, boolean unserved) {
    var checks =
        new ApiChecks(
            answering(backend -> backend.name().equals("own") ? own : other, millis), time);

    for (int round = 0; round < 5; round++) {
      checks.step(SERVERS, "own");
      assertThat(round < 2 && (checks.isProven() || checks.isUnserved())).isFalse();
      time.sleep(1000);
    }

    assertThat(checks.isProven()).isEqualTo(proven);
    assertThat(checks.isUnserved()).isEqualTo(unserved);
  }

  @Test
  void checksThatOthersStartAreUsedAndNotRepeated() {
    HealthChecks shared = answering(_ -> 200, 10);
    var checks = new ApiChecks(shared, time);

    for (int round = 0; round < 5; round++) {
      shared.start(SERVERS);
      time.sleep(500);
      checks.step(SERVERS, "own");
      time.sleep(500);
    }

    assertThat(checks.isProven()).isTrue();
    assertThat(checked).hasSize(5 * SERVERS.size());
  }

  private HealthChecks answering(ToIntFunction<Backend> codes, int millis) {
    var balancers =
        new FakeLoadBalancers() {
          @Override
          public String check(Backend backend, Duration timeout) {
            checked.add(backend);
            time.sleep(Math.min(millis, timeout.toMillis()));
            int code = codes.applyAsInt(backend);
            return code == 0 ? "" : "HTTP/1.1 " + code + " \r\n\r\n";
          }
        };
    return new HealthChecks(time, balancers, time);
  }
}
