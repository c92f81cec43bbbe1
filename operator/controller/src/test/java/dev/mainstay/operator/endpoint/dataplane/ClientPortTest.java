package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ClientPortTest {
  private static final PortSlot SECOND = new PortSlot(1);

  @Test
  void loadBalancersListenOnPortThatTheApiServersDoNotUse() {
    // When
    ClientPort port = ClientPort.of(8443, 6443);

    // Then
    assertThat(port.listeningPort(SECOND)).isEqualTo(8443);
    assertThat(port.slotPorts(SECOND)).isEqualTo(List.of(9451, 9452, 9453));
    assertThat(port.redirectedPort()).isEmpty();
  }

  @Test
  void portOfTheApiServersIsRedirectedToTheSlot() {
    // When
    ClientPort port = ClientPort.of(6443, 6443);

    // Then
    assertThat(port.listeningPort(SECOND)).isEqualTo(9450);
    assertThat(port.slotPorts(SECOND)).isEqualTo(List.of(9450, 9451, 9452, 9453));
    assertThat(port.redirectedPort()).isEqualTo(OptionalInt.of(6443));
  }
}
