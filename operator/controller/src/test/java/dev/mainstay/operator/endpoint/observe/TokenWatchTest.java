package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.TokenAnswer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A round has a word for each server: its keys as letters, 401, 403, or - if it is silent. */
class TokenWatchTest {
  private final Map<IpAddress, TokenAnswer> answers = new HashMap<>();
  private final AtomicLong nanos = new AtomicLong();
  private final TokenWatch watch =
      new TokenWatch(server -> Optional.ofNullable(answers.get(server)), nanos::get);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          ROUNDS                   | RESULT  | MESSAGE
          a                        | TRUE    | accepts
          ab ba -                  | TRUE    | accepts
          a a 403                  | TRUE    | accepts
          a a a, a a 401           | TRUE    | accepts
          a a 401, a a 401         | FALSE   | key of cp-3.
          401 401 b, 401 401 b     | FALSE   | key of cp-3.
          403 401 403, 403 401 403 | FALSE   | key of cp-2.
          a 401 -, a 401 -         | FALSE   | key of cp-2 or cp-1.
          ab a a, ab a a           | FALSE   | key of cp-1.
          a a 401, a a 401, a a a  | TRUE    | accepts
          a a 401, a a 401, a a -  | FALSE   | key of cp-3.
          a a 401, a a 401, - a a  | TRUE    | accepts
          a a 401, a a 401, a a    | TRUE    | accepts
          a a a, a a 401, a a -    | TRUE    | accepts
          a a, 401 401, 401 401    | UNKNOWN | Too few
          a a a, a - -, a - -      | UNKNOWN | Too few
          """)
  void lastingDifferenceNamesTheMinority(String rounds, ConditionStatus result, String message) {
    // When
    Stream.of(rounds.split(", ", -1)).forEach(this::round);

    // Then
    assertThat(watch.line().orElseThrow().status()).isEqualTo(result);
    assertThat(watch.line().orElseThrow().message()).contains(message);
  }

  @Test
  void formerLeaderForgetsItsResult() {
    // Given
    round("a a a");

    // When
    watch.refresh(Map.of());

    // Then
    assertThat(watch.line()).isEmpty();
  }

  private void round(String words) {
    Map<String, IpAddress> servers = new HashMap<>();
    for (String word : words.split(" ", -1)) {
      int number = servers.size() + 1;
      IpAddress address = IpAddress.of("192.0.2." + number);
      servers.put("cp-" + number, address);
      switch (word) {
        case "-" -> answers.remove(address);
        case "401", "403" -> answers.put(address, new TokenAnswer(word.equals("403"), Set.of()));
        default -> answers.put(address, new TokenAnswer(true, Set.of(word.split("", 0))));
      }
    }
    nanos.addAndGet(Duration.ofSeconds(45).toNanos());
    watch.refresh(servers);
  }
}
