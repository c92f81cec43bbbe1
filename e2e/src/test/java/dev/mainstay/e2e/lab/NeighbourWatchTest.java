package dev.mainstay.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeighbourWatchTest {
  private static final String TABLE =
      """
      IP address       HW type     Flags       HW address            Mask     Device
      172.30.0.11      0x1         0x2         02:42:ac:1e:00:0b     *        br-1
      172.30.0.100     0x1         0x2         02:42:ac:1e:00:0c     *        br-1
      172.30.0.101     0x1         0x0         00:00:00:00:00:00     *        br-1
      """;

  @Test
  void readsHardwareAddress() {
    assertThat(NeighbourWatch.hardwareAddress(TABLE, "172.30.0.100")).contains("02:42:ac:1e:00:0c");
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          line                                                       | hardware address
          fd00::100 dev br-1 lladdr 02:42:ac:1e:00:0c router STALE   | 02:42:ac:1e:00:0c
          fd00::1000 dev br-1 lladdr 02:42:ac:1e:00:0c REACHABLE     |
          fd00::100 dev br-1 FAILED                                  |
          Deleted fd00::100 dev br-1 lladdr 02:42:ac:1e:00:0c STALE  |
          """)
  void readsHardwareAddressOfIpv6Neighbour(String line, String hardware) {
    assertThat(NeighbourWatch.announced(line, "fd00::100").orElse(null)).isEqualTo(hardware);
  }

  @Test
  void isEmptyIfKernelDoesNotKnowAddress() {
    assertThat(NeighbourWatch.hardwareAddress(TABLE, "172.30.0.10")).isEmpty();
    assertThat(NeighbourWatch.hardwareAddress(TABLE, "172.30.0.101")).isEmpty();
  }
}
