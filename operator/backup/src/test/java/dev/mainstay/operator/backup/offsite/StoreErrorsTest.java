package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.net.SocketException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreErrorsTest {
  @ParameterizedTest
  @CsvSource({
    "Network is unreachable, IPv4 or IPv6",
    "Protocol family unavailable, IPv4 or IPv6",
    "Connection reset, the connection broke"
  })
  void missingFamilyIsToldFromABrokenConnection(String error, String words) {
    assertThat(StoreErrors.explain(new UncheckedIOException(new SocketException(error)), "put"))
        .contains(words);
  }
}
