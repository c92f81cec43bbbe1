package dev.mainstay.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChaosOptionsTest {
  @Test
  void readsAListOfSeeds() {
    assertThat(ChaosOptions.parse("4,1", "30"))
        .isEqualTo(new ChaosOptions(List.of(4, 1), Duration.ofMinutes(30)));
  }

  @ParameterizedTest
  @CsvSource({"'1,', 30, SEED", "-1, 30, SEED", "9999999999, 30, SEED", "1, 0, MINUTES"})
  void namesTheWrongVariable(String seeds, String minutes, String variable) {
    assertThatThrownBy(() -> ChaosOptions.parse(seeds, minutes)).hasMessageStartingWith(variable);
  }
}
