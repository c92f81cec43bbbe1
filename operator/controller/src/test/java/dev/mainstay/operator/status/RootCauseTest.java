package dev.mainstay.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.AccessDeniedException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RootCauseTest {
  static Stream<Arguments> failures() {
    var full = new IOException("disk\n full");
    return Stream.of(
        Arguments.of(full, "disk full"),
        Arguments.of(new IOException(full), "java.io.IOException: disk full"),
        Arguments.of(
            new IOException("An error has occurred.", new IOException("again", full)),
            "An error has occurred. (cause: disk full)"),
        Arguments.of(
            new IOException("list failed", new ConnectException()),
            "list failed (cause: java.net.ConnectException)"),
        Arguments.of(
            new AccessDeniedException("/state"), "java.nio.file.AccessDeniedException: /state"),
        Arguments.of(new IOException("invalid header: Bearer a\nb"), "invalid header: Bearer ..."),
        Arguments.of(
            new IOException("x".repeat(9000), full), "x".repeat(697) + "... (cause: disk full)"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("failures")
  void namesTheInnermostCauseOnce(Exception error, String text) {
    assertThat(RootCause.of(error)).isEqualTo(text);
  }
}
