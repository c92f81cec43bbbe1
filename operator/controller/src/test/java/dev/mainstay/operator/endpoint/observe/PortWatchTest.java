package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.observe.PortCheck.Result;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortWatchTest {
  /**
   * One letter for each second. Port and result: Open, Dropped, Pending. A holder - is an outage.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          case                    | holder         | port           | attempts       | result
          at rest                 | 11111111111111 | OOOOOOOOOOOOOO | x.........x... | OOOOOOOOOOOOOO
          closed from the start   | 11111111111111 | DDDDDDOOOOOOOO | xxx..x..x..... | PPDDDDDDOOOOOO
          closed later            | 11111111111111 | ODDDDDDDDDDDDD | x.........xxx. | OOOOOOOOOOOODD
          two attempts fail       | 11111111111111 | OOOOOOOOOODDOO | x.........xxx. | OOOOOOOOOOOOOO
          closed on a new holder  | 11122222222222 | OOODDDDDDDDDDD | x..xxx..x..x.. | OOOOODDDDDDDDD
          outage                  | 11----------11 | OODDDDDDDDDDOO | x...........x. | OOOOOOOOOOOOOO
          failures around outages | 11-11-11-11111 | DDDDDDDDDOOOOO | xx.xx.xx.x.... | PPPPPPPPPOOOOO
          """)
  void portIsTriedRarelyAndOnlyLastingFailuresCount(
      String name, String holder, String port, String attempts, String result) {
    // Given
    var second = new AtomicInteger();
    var tried = new StringBuilder(".".repeat(port.length()));
    var watch =
        new PortWatch(
            () -> {
              tried.setCharAt(second.get(), 'x');
              return port.charAt(second.get()) == 'O' ? Result.OPEN : Result.DROPPED;
            });

    // When
    var seen = new StringBuilder();
    for (int i = 0; i < port.length(); i = second.incrementAndGet()) {
      String node = holder.charAt(i) == '-' ? null : "cp-" + holder.charAt(i);
      var _ = watch.step(Duration.ofSeconds(i).toNanos(), node);
      seen.append(watch.result().name().charAt(0));
    }

    // Then
    assertThat(tried).hasToString(attempts);
    assertThat(seen).hasToString(result);
  }
}
