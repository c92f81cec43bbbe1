package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class AddressProbeTest {
  private static final List<String> ARP =
      List.of(
          "IP address       HW type     Flags       HW address            Mask     Device",
          "172.30.0.100     0x1         0x2         02:42:ac:1e:00:0b     *        eth0",
          "172.30.0.101     0x1         0x0         00:00:00:00:00:00     *        eth0");

  @ParameterizedTest
  @CsvSource({"172.30.0.100, 02:42:ac:1e:00:0b", "172.30.0.101, ", "172.30.0.10, "})
  void arpEntryMustBeCompleteAndMatchAddress(String address, String mac) {
    assertThat(AddressProbe.hardwareAddress(ARP, ip(address)).orElse(null)).isEqualTo(mac);
  }

  static Stream<Arguments> failures() {
    return Stream.of(
        Arguments.of("172.30.0.100", new NoRouteToHostException("No route to host"), true),
        Arguments.of("172.30.0.101", new NoRouteToHostException("No route to host"), false),
        Arguments.of("172.30.0.10", new NoRouteToHostException("No route to host"), false),
        Arguments.of("172.30.0.100", new SocketTimeoutException("Connect timed out"), true),
        Arguments.of("172.30.0.101", new SocketTimeoutException("Connect timed out"), false),
        Arguments.of("172.30.0.100", new ConnectException("Connection refused"), true),
        // a router on the way refused it
        Arguments.of("172.30.0.101", new ConnectException("Connection refused"), false));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void arpEntryShowsAddressInUse(String address, IOException failure, boolean inUse) {
    // Given
    var probe =
        new AddressProbe(
            (a, port) -> {
              throw failure;
            },
            () -> ARP);

    // Then
    assertThat(probe.ask(ip(address), 8443).inUse()).isEqualTo(inUse);
  }

  @Test
  void portSearchEndsAtFirstPortWithoutAnswer() {
    // Given
    var probe =
        new AddressProbe(
            (address, port) -> {
              if (port == 9450) {
                throw new SocketTimeoutException("Connect timed out");
              }
              if (port != 9443 && port != 9453) {
                throw new ConnectException("Connection refused");
              }
            },
            () -> ARP);

    // Then
    assertThat(probe.listening(ip("172.30.0.10"), Set.of(9442, 9443, 9444, 9450, 9453)))
        .containsExactly(9443);
  }

  @Test
  void acceptedConnectionShowsAddressInUse() throws IOException {
    // Given
    IpAddress address = ip("127.0.0.77"); // it answers, but no interface has it
    int port;
    try (var server = new ServerSocket(0, 1, address.inet())) {
      port = server.getLocalPort();

      // When, Then
      assertThat(new AddressProbe().ask(address, port)).isEqualTo(AddressProbe.Use.by(null));
    }
    assertThat(new AddressProbe().ask(address, port)).isEqualTo(AddressProbe.Use.FREE);
  }

  /** A machine that had the address, too, and is gone, may stay in the ARP table for ever. */
  @Test
  void addressOfThisNodeIsInUseByNobodyElse() {
    // Given
    var probe =
        new AddressProbe(
            (address, port) -> {}, () -> List.of("127.0.0.1 0x1 0x2 02:42:ac:1e:00:69 * eth0"));

    // Then
    assertThat(probe.ask(ip("127.0.0.1"), 8443)).isEqualTo(AddressProbe.Use.by(null));
  }
}
