package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server on the loopback device answers as HAProxy does. */
@Timeout(60)
class AnswerPortTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final byte[] ANSWER =
      "HTTP/1.1 200 OK\r\ncontent-length: 7\r\n\r\ncp-1 3\n".getBytes(StandardCharsets.US_ASCII);

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  @AutoClose private final ServerSocket server = new ServerSocket();
  private AnswerPort port;

  AnswerPortTest() throws IOException {}

  private void listen(InetAddress address) throws IOException {
    server.bind(new InetSocketAddress(address, 0));
    port =
        new AnswerPort(
            (InetSocketAddress) server.getLocalSocketAddress(), threads, System::nanoTime, TIMEOUT);
  }

  private void accept() {
    while (!server.isClosed()) {
      try (Socket connection = server.accept()) {
        if (connection.getInputStream().read() >= 0) {
          connection.getOutputStream().write(ANSWER);
          connection.shutdownOutput();
        }
      } catch (IOException e) {
        // the other side ended the connection, or the test is over
      }
    }
  }

  private boolean touch() {
    return port.touch(TIMEOUT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1"})
  void openPortCanBeTouchedAndAsked(String literal) throws Exception {
    // Given
    var address = InetAddress.ofLiteral(literal);
    assumeTrue(NetworkInterface.getByInetAddress(address) != null, "no IPv6");
    listen(address);
    threads.execute(this::accept);

    // When
    boolean first = touch();
    boolean second = touch();
    var answer = port.ask().get();

    // Then
    assertThat(first).isTrue();
    assertThat(second).isTrue();
    assertThat(answer.holder()).contains("cp-1");
  }

  @Test
  void closedPortGivesNoAnswer() throws Exception {
    // Given
    listen(InetAddress.getLoopbackAddress());
    server.close();

    // When
    boolean touched = touch();
    var answer = port.ask().get();

    // Then
    assertThat(touched).isFalse();
    assertThat(answer.holder()).isEmpty();
  }

  /** A connection that outlives its HAProxy damages the queue of the other one. */
  @Test
  void touchLeavesNoConnectionOpen() throws IOException {
    try (var other = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      // Given
      var address = (InetSocketAddress) other.getLocalSocketAddress();

      // When
      var _ = new AnswerPort(address, threads, System::nanoTime, TIMEOUT).touch(TIMEOUT);

      // Then
      try (Socket touched = other.accept()) {
        touched.setSoTimeout(5000);
        assertThatThrownBy(() -> touched.getInputStream().read()).hasMessageContaining("reset");
      }
    }
  }
}
