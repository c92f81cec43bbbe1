package dev.mainstay.operator.backup.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ErrorOutputTest {
  @Test
  void prefersTheLoggedCauseOfATimeout() {
    // Given
    var output = new ErrorOutput();

    // When
    output.add("{\"level\":\"warn\",\"error\":\"desc = \\\"tls: bad certificate\\\"\"}");
    output.add("Error: context deadline exceeded");

    // Then
    assertThat(output.summary()).contains("tls: bad certificate");
  }

  @Test
  void keepsTheEndOfALongLine() {
    // Given
    var output = new ErrorOutput();

    // When
    output.add("Error: write " + "x".repeat(1000) + ": no space left on device");

    // Then
    assertThat(output.summary()).hasSizeLessThan(310).endsWith("no space left on device");
  }
}
