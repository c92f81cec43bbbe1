package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.observe.OutageTracker.Attempt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageTrackerTest {
  private static final Instant START = Instant.parse("2026-11-21T10:00:00Z");

  /**
   * Each character is one attempt, 25 ms after the one before: the letter of the node that
   * answered, or '.' for no answer. With '_', there is no attempt. With 'z' there is none either,
   * because the process stands still.
   */
  private static List<Transition> fold(String attempts) {
    var tracker = new OutageTracker(ip("192.0.2.100"), "c");
    List<Transition> seen = new ArrayList<>();
    for (int i = 0; i < attempts.length(); i++) {
      if (attempts.charAt(i) == '_' || attempts.charAt(i) == 'z') {
        continue;
      }
      String holder = attempts.charAt(i) == '.' ? null : attempts.substring(i, i + 1);
      tracker
          .accept(
              new Attempt(
                  i * 25_000_000L,
                  START.plusMillis(i * 25L),
                  holder,
                  attempts.startsWith("z", i - 1)))
          .ifPresent(seen::add);
    }
    return seen;
  }

  @ParameterizedTest
  @CsvSource({
    "aaaa...bbb, a, b, 100, 75, 3",
    "aabb,       a, b, 50,  0,  0",
    "aa..aa,     a, a, 50,  50, 2",
    "...aa.b,    a, b, 125, 25, 1",
    "a__...b,    a, b, 75,  100, 3",
    "a...__b,    a, b, 25,  100, 3",
    "a____b,     a, b, 125, 0,  0",
    "a___________________..b, a, b, 500, 77, 2"
  })
  void outageBeginsAndEndsHalfwayBetweenTwoAttempts(
      String attempts, String from, String to, long at, int outage, int failed) {
    assertThat(fold(attempts))
        .containsExactly(
            new Transition(ip("192.0.2.100"), from, to, START.plusMillis(at), outage, failed, "c"));
  }

  @ParameterizedTest
  @CsvSource({
    "azzzzb,",
    "azzzz...b,",
    "a...zzzzb,",
    "azzb, 0",
    "azzzza...b, 75",
    "a..zzzz..b, 200",
    "azzzz..............................b, 777"
  })
  void outageIsNotMeasuredIfPauseHidesMuchOfItsStartOrEnd(String attempts, Integer outage) {
    assertThat(fold(attempts))
        .singleElement()
        .extracting(Transition::outageMillis)
        .isEqualTo(outage);
  }

  @ParameterizedTest
  @CsvSource({"aaaa", "....", "..aa", "aa.."})
  void noTransitionUnlessAnOutageEnds(String attempts) {
    assertThat(fold(attempts)).isEmpty();
  }
}
