package dev.mainstay.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProcessStatTest {
  @Test
  void cpuTimeIsUserTimePlusSystemTime() {
    // Given
    String stat = "42 (ha proxy) S 1 42 42 0 -1 4194560 900 0 0 0 130 70 5 6 20 0 1 0 999 1 2 3\n";

    // When, Then
    assertThat(ProcessStat.cpuTime(stat)).isEqualTo(Duration.ofSeconds(2));
  }
}
