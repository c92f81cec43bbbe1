package dev.mainstay.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          CASE                         | SUCCESSES            | FAULT | END  | GAP
          begins with the last success | 800 900 1700 1800    | 1000  | 1900 | 800 ms
          ignores an earlier gap       | 0 900 1100 1200      | 1000  | 1300 | 200 ms
          begins after the fault       | 900 1050 3050 3100   | 1000  | 3200 | 2000 ms
          quiet until the fault        | 1600 1700            | 1000  | 1800 | 600 ms
          any order                    | 1800 900 1700 800    | 1000  | 1900 | 800 ms
          no success since the fault   | 900                  | 1000  | 1500 | over 600 ms
          no success at all            | ''                   | 1000  | 9000 | over 8000 ms
          stopped again                | 900 1100             | 1000  | 9000 | over 7900 ms
          success after the end        | 900 9500             | 1000  | 9000 | over 8100 ms
          """)
  void longestTimeWithoutSuccess(String name, String successes, long fault, long end, String gap) {
    // Given
    List<Instant> times =
        Arrays.stream(successes.split(" "))
            .filter(word -> !word.isEmpty())
            .map(word -> Instant.ofEpochMilli(Long.parseLong(word)))
            .toList();

    // When
    Gap longest = Gap.longest(times, Instant.ofEpochMilli(fault), Instant.ofEpochMilli(end));

    // Then
    assertThat(longest.text()).isEqualTo(gap);
  }

  @Test
  void gapThatIsNotOverIsTheLongest() {
    // When, Then
    assertThat(Stream.of(new Gap(2, false), new Gap(9, true), new Gap(1, true)).sorted())
        .containsExactly(new Gap(1, true), new Gap(9, true), new Gap(2, false));
  }
}
