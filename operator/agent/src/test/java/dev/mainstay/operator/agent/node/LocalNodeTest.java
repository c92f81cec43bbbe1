package dev.mainstay.operator.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.kernel.Routing;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of a real node that need no rights. */
@Timeout(60)
class LocalNodeTest {
  private static final Duration PATIENCE = Duration.ofMillis(300);

  private final LocalNode node =
      new LocalNode(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));

  /** Repeated, because the output of a process that has just ended is easily lost. */
  @RepeatedTest(50)
  void commandReturnsItsOutputWithErrors() {
    assertThat(node.run(List.of("sh", "-c", "cat; echo b >&2; exit 3"), "a\n"))
        .isEqualTo(new HostSystem.Output(3, "a\nb\n"));
    assertThat(node.run("no-such-command").ok()).isFalse();
  }

  @Test
  void signalReachesProcess() throws Exception {
    // Given
    Process process = new ProcessBuilder("sleep", "60").start();
    try {
      assertThat(node.processState(process.pid())).isIn('S', 'R', 'D');

      // When
      node.signal(process.pid(), "TERM");

      // Then
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isEqualTo(128 + 15);
      assertThat(node.processState(process.pid())).isEqualTo(' ');
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void loopbackInterfaceHasItsAddress() {
    assertThat(node.links())
        .filteredOn(Link::loopback)
        .singleElement()
        .matches(link -> link.addresses().getFirst().equals(IpPrefix.of("127.0.0.1/8")));
  }

  /** The kernel lists a mapped address of an interface as one of IPv6. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "20010db8000000000000000000000011, 2001:db8::11/24",
    "fe800000000000000000000000000011,",
    "00000000000000000000ffffc000020b,"
  })
  void linkLocalAndMappedAddressesAreLeftOut(String bytes, String listed) throws IOException {
    InetAddress ip = Inet6Address.getByAddress(null, HexFormat.of().parseHex(bytes), 0);

    assertThat(Links.prefix(ip, 24)).isEqualTo(Optional.ofNullable(listed).map(IpPrefix::of));
  }

  @ParameterizedTest(name = "''{0}'' and then {1}: ''{2}''")
  @CsvSource({"HTTP/1.1 200 OK, end, HTTP/1.1 200 OK", "HTTP/1.1 200, silence, ''"})
  void onlyCompleteAnswerCounts(String answer, String then, String read) throws IOException {
    try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      // Given
      Thread.ofVirtual().start(() -> answer(server, answer, then.equals("end")));

      // Then
      assertThat(node.ask(HostSystem.LOOPBACK, server.getLocalPort(), "/", PATIENCE))
          .isEqualTo(read);
      assertThat(node.listens(HostSystem.LOOPBACK, server.getLocalPort())).isTrue();
    }
  }

  private static void answer(ServerSocket server, String answer, boolean end) {
    try {
      Socket client = server.accept();
      OutputStream out = client.getOutputStream();
      out.write(answer.getBytes(StandardCharsets.US_ASCII));
      if (end) {
        client.close();
      }
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A server that sends drop by drop must not delay the agent. */
  @Test
  void slowAnswerIsGivenUp() throws IOException {
    try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      // Given
      Thread.ofVirtual().start(() -> drip(server));
      long start = System.nanoTime();

      // Then
      assertThat(node.ask(HostSystem.LOOPBACK, server.getLocalPort(), "/", PATIENCE)).isEmpty();
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
    }
  }

  private static void drip(ServerSocket server) {
    try (Socket client = server.accept()) {
      for (int i = 0; i < 600; i++) {
        client.getOutputStream().write('a');
        Thread.sleep(50);
      }
    } catch (IOException | InterruptedException e) {
      // The client has given up.
    }
  }

  @ParameterizedTest(name = "{0} with flags {1}")
  @CsvSource({
    "2001:db8::1, 0x80, 0, 0",
    "2001:db8::1, 0x01, 1, 0",
    "2001:db8::1, 0x20, 1, 0",
    "2001:db8::1, 0x40, 1, 1",
    "2001:db8::1, 0x08, 1, 1",
    "192.0.2.1, 0x21, 0, 0"
  })
  void onlyIpv6AddressesAreUnstable(String ip, int flags, int unstable, int tentative) {
    Link link =
        Links.of(
                List.of(new Routing.Device(2, "eth0", true, false, null)),
                List.of(new Routing.Address(2, InetAddress.ofLiteral(ip), 24, flags, "", false)))
            .getFirst();

    assertThat(link.unstable()).hasSize(unstable);
    assertThat(link.tentative()).hasSize(tentative);
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.100, false, 192.0.2.100/24",
    "192.0.2.100, true, 192.0.2.100",
    "2001:db8::100, false, 2001:db8::100/24"
  })
  void lengthOfAPeerIsNotTakenForTheAddress(String ip, boolean hasPeer, String text) {
    List<InterfaceAddress> held =
        Links.addresses(
            List.of(new Routing.Device(2, "tun0", true, false, null)),
            List.of(new Routing.Address(2, InetAddress.ofLiteral(ip), 24, 0, "", hasPeer)));

    assertThat(held).extracting(InterfaceAddress::text).containsExactly(text);
  }
}
