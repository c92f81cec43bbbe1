package dev.mainstay.operator.agent.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sending needs NET_RAW, so WakeUpInNamespacesTest shows it. */
class LinuxTcpTest {
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has sock_diag")
  void listsMoreConnectionsThanOneAnswerOfTheKernelHolds() throws IOException {
    // Given
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    List<Socket> clients = new ArrayList<>();
    List<Object> listed = new ArrayList<>();
    try (var server = new ServerSocket(0, 1000, loopback)) {
      while (clients.size() < 400) {
        clients.add(new Socket(loopback, server.getLocalPort()));
      }

      // When
      new LinuxTcp().established(List.of(1, server.getLocalPort(), 2), c -> listed.add(c.remote()));

      // Then
      assertThat(listed)
          .containsExactlyInAnyOrderElementsOf(
              clients.stream().map(Socket::getLocalSocketAddress).toList());
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SYN_ACK, 192.0.2.100, 192.0.2.50, 192b9c4000000000000000005012040071d00000",
    "ACK, 2001:db8::100, 2001:db8::50, 192b9c4000000000000000005010040099a70000"
  })
  void segmentIsABareHeaderWithItsChecksum(
      TcpSegment segment, String from, String to, String expected) {
    byte[] bytes =
        segment.bytes(new InetSocketAddress(from, 6443), new InetSocketAddress(to, 40000));

    assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(expected);
  }
}
