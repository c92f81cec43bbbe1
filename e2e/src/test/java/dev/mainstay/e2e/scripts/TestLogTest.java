package dev.mainstay.e2e.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.ExecResult;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestLogTest {
  private static final String GREEN =
      """
      java.io.IOException: noise that a test expects
      NOTE it ran against k3s
      [INFO] Tests run: 5, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 0.1 s -- in dev.ATest
      [WARNING] Tests run: 3, Failures: 0, Errors: 0, Skipped: 2, Time elapsed: 1 s -- in dev.BTest
      [WARNING] Tests run: 8, Failures: 0, Errors: 0, Skipped: 2
      """;

  @TempDir private Path folder;

  @Test
  void greenRunShowsNumbersNotesAndSkippedTests() throws Exception {
    // When
    ExecResult result = logged(GREEN, 0);

    // Then
    assertThat(result.exitCode()).isZero();
    assertThat(result.stderr())
        .contains("6 passed, 0 failed, 2 skipped", "SKIPPED 2 in dev.BTest", "against k3s")
        .doesNotContain("noise");
    assertThat(folder.resolve("maven.log")).hasContent(GREEN);
  }

  @Test
  void failureShowsTestMessageAndLog() throws Exception {
    // Given
    String red =
        """
        [ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0, Time elapsed: 1 s <<< FAILURE! -- in dev.CTest
        [ERROR] Failures:
        [ERROR]   CTest.adds:12
        expected: 2
        [ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0
        """;

    // When
    ExecResult result = logged(GREEN + red, 3);

    // Then
    assertThat(result.exitCode()).isEqualTo(3);
    assertThat(result.stderr())
        .contains("CTest.adds:12\nexpected: 2", "7 passed, 1 failed", "maven.log")
        .doesNotContain("noise");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[WARNING] A.java:[1,2] [UnusedVariable]", "[ERROR] format violations", "no JDK"})
  void failureOutsideATestIsShownToo(String line) throws Exception {
    assertThat(logged(line + "\n", 1).stderr()).contains(line);
  }

  private ExecResult logged(String output, int status) throws Exception {
    Files.writeString(folder.resolve("output"), output);
    return FakeHost.run(
        folder,
        """
        set -uo pipefail
        . "$CHECKOUT/e2e/lab/lib.sh"
        . "$LAB/test-log.sh"
        cd '%s'
        logged maven.log bash -c 'cat output; exit %d'
        """
            .formatted(folder, status));
  }
}
