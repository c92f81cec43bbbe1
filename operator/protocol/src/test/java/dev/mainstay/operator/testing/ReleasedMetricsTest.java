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

  @ParameterizedTest
  @CsvSource({
    "/## Unreleased/### Before you upgrade/`moves`, 0",
    "/## Unreleased/### Before you upgrade/`moves_total`, 3",
    "/## Unreleased/### Before you upgrade/### New/`moves`, 3",
    "/## Unreleased/## 0.6.0/### Before you upgrade/`moves`, 3"
  })
  void onlyAStepOfTheNextReleaseAllowsABreak(String changelog, int lost) {
    // When
    List<String> unlisted =
        ReleasedMetrics.unlisted(
            ReleasedMetrics.lines(PAGE), List.of(), changelog.replace('/', '\n'));

    // Then
    assertThat(unlisted).hasSize(lost);
  }
}
