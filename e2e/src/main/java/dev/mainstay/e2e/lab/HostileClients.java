package dev.mainstay.e2e.lab;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Useless connections to one port. Half of them send nothing, the other half send headers of a
 * request that never ends. If the server closes a connection, a new one is opened after a pause.
 *
 * <p>They act one after the other, not all at once. Otherwise they would take the CPU from the
 * lab's nodes, because they run on the same machine.
 */
public final class HostileClients implements AutoCloseable {
  private static final Duration BETWEEN_HEADERS = Duration.ofMillis(500);
  private static final byte[] REQUEST = bytes("GET / HTTP/1.1\r\nHost: a\r\n");
  private static final byte[] HEADER = bytes("X-Long: " + "a".repeat(500) + "\r\n");

  private final List<Thread> clients = new ArrayList<>();

  private HostileClients() {}

  /** Opens this many connections of each kind. */
  public static HostileClients begin(String address, int port, int ofEachKind, Duration pause) {
    var all = new HostileClients();
    for (int i = 0; i < 2 * ofEachKind; i++) {
      boolean talks = i % 2 == 0;
      Duration first = pause.multipliedBy(i).dividedBy(2L * ofEachKind);
      all.clients.add(Thread.startVirtualThread(() -> attack(address, port, talks, first, pause)));
    }
    return all;
  }

  private static void attack(
      String address, int port, boolean talks, Duration first, Duration pause) {
    pause(first);
    while (!Thread.currentThread().isInterrupted()) {
      try (var socket = new Socket()) {
        socket.connect(new InetSocketAddress(address, port), 1000);
        socket.setSoTimeout(talks ? (int) BETWEEN_HEADERS.toMillis() : 0);
        hold(socket, talks);
      } catch (IOException _) {
        // The server refused or closed the connection, as it should.
      }
      pause(pause);
    }
  }

  private static void hold(Socket socket, boolean talks) throws IOException {
    if (talks) {
      socket.getOutputStream().write(REQUEST);
    }
    while (!Thread.currentThread().isInterrupted()) {
      if (talks) {
        socket.getOutputStream().write(HEADER);
      }
      try {
        if (socket.getInputStream().read() < 0) {
          return;
        }
      } catch (SocketTimeoutException _) {
        // Still open.
      }
    }
  }

  private static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Closes all connections. */
  @Override
  public void close() {
    clients.forEach(Thread::interrupt);
  }
}
