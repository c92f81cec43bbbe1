package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.observe.PortCheck.Result;
import dev.mainstay.operator.etcd.client.TestTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HandshakeTest {
  private static final int PATIENT_MILLIS = 60_000;
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @AutoClose private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  @Test
  void serverSeesACompleteHandshakeAndNoRequest() throws Exception {
    try (var server =
        TestTls.server().getServerSocketFactory().createServerSocket(0, 1, LOOPBACK)) {
      // Given
      Future<Integer> firstByte =
          threads.submit(
              () -> {
                try (Socket client = server.accept()) {
                  return client.getInputStream().read();
                }
              });

      // When
      Result result = attempt(server, PATIENT_MILLIS);

      // Then
      assertThat(result).isEqualTo(Result.OPEN);
      assertThat(firstByte).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(-1);
    }
  }

  @Test
  void acceptedConnectionAloneProvesNothing() throws IOException {
    try (var mute = new ServerSocket(0, 1, LOOPBACK)) {
      assertThat(attempt(mute, 200)).isEqualTo(Result.NO_HANDSHAKE);
    }
  }

  @Test
  void closedPortRefuses() throws IOException {
    // Given
    var closed = new ServerSocket(0, 1, LOOPBACK);
    closed.close();

    // Then
    assertThat(attempt(closed, PATIENT_MILLIS)).isEqualTo(Result.REFUSED);
  }

  private Result attempt(ServerSocket server, int stepMillis) {
    return new Handshake(
            new InetSocketAddress(LOOPBACK, server.getLocalPort()), threads, stepMillis)
        .attempt();
  }
}
