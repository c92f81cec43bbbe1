package dev.mainstay.operator.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
  @Test
  void findsProgramThatSpeaksVrrp() {
    assertThat(ProcNet.speaksVrrp(" 112: 00000000:0070 00000000:0000 07" + REST)).isTrue();
    assertThat(ProcNet.speaksVrrp("   1: 00000000:0001 00000000:0000 07" + REST)).isFalse();
    assertThat(ProcNet.speaksVrrp("  sl  local_address rem_address   st tx_queue")).isFalse();
  }
}
