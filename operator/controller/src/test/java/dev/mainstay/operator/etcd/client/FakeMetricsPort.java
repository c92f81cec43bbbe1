package dev.mainstay.operator.etcd.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mainstay.operator.testing.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Serves the metrics of the members of a {@link FakeEtcd} without TLS, all on the same port. */
public final class FakeMetricsPort implements AutoCloseable {
  private final List<HttpServer> servers = new ArrayList<>();
  private final int port = FreePorts.next();

  /** Every member is connected with all others. */
  public FakeMetricsPort(int members) throws IOException {
    for (int i = 1; i <= members; i++) {
      var page = new StringBuilder(FakeMetrics.page(i, 10, 0));
      for (int peer = 1; peer <= members; peer++) {
        if (peer != i) {
          page.append(
              "etcd_network_active_peers{Local=\"%x\",Remote=\"%x\"} 1\n".formatted(i, peer));
          page.append("etcd_network_peer_received_bytes_total{From=\"%x\"} 100\n".formatted(peer));
        }
      }
      servers.add(serve(FakeEtcd.host(i), port, _ -> page.toString()));
    }
  }

  /** Starts a server that answers every request with a text. */
  static HttpServer serve(String host, int port, Function<HttpExchange, String> text)
      throws IOException {
    var server = HttpServer.create(new InetSocketAddress(host, port), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] body = text.apply(exchange).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }

  public int port() {
    return port;
  }

  @Override
  public void close() {
    servers.forEach(server -> server.stop(0));
  }
}
