package dev.mainstay.api.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeStepsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          CHANGELOG                                                   ; ALLOWED
          /## Unreleased/### Before you upgrade/`spec.port`           ; true
          /## Unreleased/### New/### Before you upgrade/`spec.port`   ; true
          /## Unreleased/### Before you upgrade/`spec.ports`, `spec`  ; false
          /## Unreleased/### Before you upgrade/### New/`spec.port`   ; false
          /## Unreleased/`spec.port`                                  ; false
          /## Unreleased/## 0.6.0/### Before you upgrade/`spec.port`  ; false
          /## 0.6.0/### Before you upgrade/`spec.port`                ; false
          """)
  void onlyAStepOfTheNextReleaseAllowsABreak(String changelog, boolean allowed) {
    // When
    List<String> unlisted =
        UpgradeSteps.of(changelog.replace('/', '\n'))
            .unlistedFields(List.of("$.spec.port: removed"));

    // Then
    assertThat(unlisted.isEmpty()).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "shortNames cpep, cpep",
    "v1 served true, v1",
    "v1 column 2 Used integer .used priority 0, Used"
  })
  void stepAllowsOnlyTheLossOfWhatItNames(String line, String name) {
    // When
    List<String> unlisted =
        new UpgradeSteps("`" + name + "`").unlistedNames(List.of(line, "kind Pool"), List.of());

    // Then
    assertThat(unlisted).containsExactly("kind Pool");
  }
}
