package dev.mainstay.operator.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kernel's lists of sockets. */
class ProcNetTest {
  private static final String REST =
      " 00000000:00000000 00:00000000 00000000     0        0 1234 1 0000000000000000 100 0 0 10 0";

  @Test
  void readsPortsOfListeningSockets() {
    assertThat(ProcNet.listening("   0: 0100007F:24E1 00000000:0000 0A" + REST))
        .isEqualTo(OptionalInt.of(9441));
    assertThat(
            ProcNet.listening(
                "  12: 00000000000000000000000000000000:192B"
                    + " 00000000000000000000000000000000:0000 0A"
                    + REST))
        .isEqualTo(OptionalInt.of(6443));
    assertThat(ProcNet.listening("   1: 0B0200C0:D431 0C0200C0:192B 01" + REST)).isEmpty();
  }

  @Test
  void reportsLowPortsOnceAndInOrder() {
    assertThat(ProcNet.reported(List.of(9441, 22, 30000, 9441, 32768))).containsExactly(22, 9441);
    assertThat(ProcNet.reported(IntStream.range(1, 1000).boxed().toList())).hasSize(256);
  }

  /** Raw sockets have their protocol number in place of the port; VRRP is 112. */
  @ParameterizedTest
  @CsvSource({
    "0070, @mainstay-vrrp-1234, false",
    "0070, @mainstay-vrrp-12345, true",
    "0070, /run/keepalived, true",
    "0001, /run/keepalived, false"
  })
  void vrrpIsForeignUnlessItsSocketIsMarked(
      String protocol, String unixSocket, boolean foreign, @TempDir Path net) throws IOException {
    // Given
    Files.writeString(
        net.resolve("raw"), "sl\n 112: 00000000:" + protocol + " 00000000:0000 07" + REST + "\n");
    Files.writeString(
        net.resolve("unix"),
        "Num\n0000: 00000002 00000000 00000000 0001 01 77 " + unixSocket + "\n");

    // When, Then
    assertThat(ProcNet.hasForeignVrrp(net)).isEqualTo(foreign);
  }
}
