package dev.mainstay.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GrowthTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          sample     | values             | grows in
          %s000 9 9  | 50 55 60 65 70 75  | KiB of memory
          %s000 9 9  | 5 5 5 5 80 90      | KiB of memory
          9 %s 9     | 20 22 24 26 28 30  | threads
          9 9 %s     | 20 25 30 35 40 45  | descriptors
          """)
  void leakFails(String sample, String values, String unit) {
    assertThat(growth("Main cp-1/7/100 " + sample, values).check().lines())
        .singleElement()
        .asString()
        .startsWith("Main (cp-1/7/100) grows")
        .endsWith(unit);
  }

  @ParameterizedTest
  @ValueSource(strings = {"50 50 50 80 80 80", "50 70 51 90 52 140"})
  void singleRiseAndGarbagePass(String megabytes) {
    assertThat(growth("Main cp-1/7/100 %s000 9 9", megabytes).check().lines()).isEmpty();
  }

  @Test
  void runFailsIfEveryProcessWasRestarted() {
    assertThat(growth("Main cp-1/7/%s 9 9 9", "1 1 1 2 2 2").check().lines())
        .containsExactly("no process lived long enough to be checked for growth");
  }

  private static Growth growth(String line, String values) {
    return new Growth(
        Stream.of(values.split(" ", -1)).map(line::formatted).map(ProcessSample::parse).toList());
  }
}
