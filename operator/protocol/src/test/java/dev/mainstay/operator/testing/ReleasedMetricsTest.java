package dev.mainstay.operator.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedMetricsTest {
  private static final String PAGE =
      """
      # HELP moves Planned or not.
      # TYPE moves counter
      moves{address="a",pool="lan"} 1
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          TEXT                       ; REPLACEMENT      ; KEPT
          moves                      ; failovers        ; false
          counter                    ; gauge            ; false
          pool=                      ; name=            ; false
          address="a",               ; ''               ; false
          pool=                      ; node="b",pool=   ; true
          HELP moves Planned or not. ; TYPE added gauge ; true
          } 1                        ; } 2              ; true
          """)
  void onlyABreakLosesALine(String text, String replacement, boolean kept) {
    // When
    List<String> current = ReleasedMetrics.lines(PAGE.replace(text, replacement));

    // Then
    assertThat(PAGE).contains(text);
    assertThat(current.containsAll(ReleasedMetrics.lines(PAGE))).isEqualTo(kept);
  }
}
