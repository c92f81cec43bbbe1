package dev.mainstay.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "'', 10, true",
    "5, 5, true",
    "--rows export, 0, true",
    "--rows backups, 10, false",
    "--rows backups 5, 5, false"
  })
  void choosesTheRows(String line, int backups, boolean export) {
    assertThat(BackupOptions.parse(line.split(" ", -1)))
        .contains(new BackupOptions(backups, export));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1000", "5 5", "--rows", "--rows other", "--rows export 5"})
  void refusesOtherArguments(String line) {
    assertThat(BackupOptions.parse(line.split(" ", -1))).isEmpty();
  }
}
