package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeighboursTest {
  @ParameterizedTest
  @CsvSource({
    "fd00::100 dev eth0 lladdr 02:00:00:00:00:01 router REACHABLE, 02:00:00:00:00:01",
    "fd00::100 dev eth0 FAILED,",
    "'',"
  })
  void onlyAnAnsweredEntryHasAHardwareAddress(String entries, String mac) {
    // Then
    assertThat(Neighbours.hardwareAddress(entries)).isEqualTo(Optional.ofNullable(mac));
  }
}
