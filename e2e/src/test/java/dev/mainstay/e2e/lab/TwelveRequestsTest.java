package dev.mainstay.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TwelveRequestsTest {
  @Test
  void oneRequestMayFail() {
    assertThat(new TwelveRequests(11, 12).orThrow()).startsWith("11 of 12 requests work");
  }

  @ParameterizedTest
  @CsvSource({
    "10, 12, the virtual IP",
    "0, 11, the virtual IP",
    "12, 10, the healthy nodes",
    "0, 0, the healthy nodes"
  })
  void failureSaysWhoDoesNotServe(int served, int direct, String culprit) {
    assertThatThrownBy(new TwelveRequests(served, direct)::orThrow).hasMessageStartingWith(culprit);
  }
}
