package dev.mainstay.operator.agent.pages;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.pages.NodePages.Content;
import dev.mainstay.operator.protocol.http.Page;
import dev.mainstay.operator.protocol.http.PageServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A server on a free port, and its clients on loopback addresses. */
final class LocalPages {
  private LocalPages() {}

  static PageServer server(String status, Supplier<String> metrics) throws IOException {
    Supplier<Page> empty = () -> Page.text(200, "");
    var pages =
        new NodePages(
            "cp-1", metrics, empty, empty, asking -> Optional.empty(), (_, _) -> Optional.empty());
    pages.show(new Content(status, 3, List.of()));
    return new PageServer(
        new InetSocketAddress(0), pages, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  static Socket connect(String from, int port, int connectMillis) throws IOException {
    var socket = new Socket();
    socket.bind(ip(from).socket(0));
    socket.connect(HostSystem.LOOPBACK.socket(port), connectMillis);
    return socket;
  }

  /** Returns the whole answer, and closes the connection. */
  static String send(Socket client, String request) throws IOException {
    try (client) {
      client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
