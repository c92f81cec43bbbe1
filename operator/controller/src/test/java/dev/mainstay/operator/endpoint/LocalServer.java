package dev.mainstay.operator.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Function;

/** An HTTP server on the loopback address. */
public final class LocalServer implements AutoCloseable {
  public record Page(int code, String body) {}

  private final HttpServer server;

  /** {@code port}: 0 for a free one. Requests outside of {@code path} get 404. */
  public LocalServer(int port, String path, Function<HttpExchange, Page> pages) {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext(path, exchange -> send(exchange, pages.apply(exchange)));
    server.start();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /** Takes this server for the API server, and does not repeat a request that fails. */
  public KubernetesClient kubernetesClient() {
    var config =
        new ConfigBuilder()
            .withMasterUrl("http://127.0.0.1:" + port())
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private static void send(HttpExchange exchange, Page page) throws IOException {
    byte[] body = page.body().getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(page.code(), body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
