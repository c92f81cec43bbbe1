package dev.mainstay.operator.backup.offsite;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP proxy that answers every CONNECT with a tunnel to one port on loopback. */
final class TunnelProxy implements AutoCloseable {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  final List<String> requests = new CopyOnWriteArrayList<>();

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final ServerSocket server = new ServerSocket(0, 0, LOOPBACK);

  TunnelProxy(int port) throws IOException {
    var _ =
        threads.submit(
            () -> {
              while (true) {
                var client = server.accept();
                var _ = threads.submit(() -> tunnel(client, port));
              }
            });
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  private long tunnel(Socket client, int port) throws IOException {
    try (client;
        var store = new Socket(LOOPBACK, port)) {
      var head = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
      requests.add(head.lines().takeWhile(line -> !line.isEmpty()).toList().getFirst());
      client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
      var _ = threads.submit(() -> client.getInputStream().transferTo(store.getOutputStream()));
      return store.getInputStream().transferTo(client.getOutputStream());
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
