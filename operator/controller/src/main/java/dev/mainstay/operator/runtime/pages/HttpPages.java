package dev.mainstay.operator.runtime.pages;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.mainstay.operator.token.StatusToken;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The HTTP pages of one replica. They show what the probes hold in memory. So they also answer
 * while no API server does, which is when they are needed most.
 */
public final class HttpPages implements AutoCloseable {
  /**
   * Connections that may wait to be accepted. With the default of 50, a burst of clients could keep
   * out the health checks of the kubelet.
   */
  private static final int BACKLOG = 1024;

  // Anybody may connect, and the server reads the headers before a handler can check the token. So
  // the server needs limits. It reads them once, from these properties; most of them are off by
  // default. A connection takes up to 40 KiB of heap, so there is room for all of them.
  static {
    System.setProperty("jdk.httpserver.maxConnections", "1200");
    System.setProperty("sun.net.httpserver.maxReqHeaderSize", "4096"); // bytes
    System.setProperty("sun.net.httpserver.maxReqTime", "5"); // seconds, also for idle connections
    System.setProperty("sun.net.httpserver.maxRspTime", "10"); // seconds
    // Milliseconds between checks for idle connections.
    System.setProperty("sun.net.httpserver.clockTick", "1000");
  }

  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String HTML = "text/html; charset=utf-8";

  /** The page has no scripts, and loads nothing. */
  private static final String HTML_POLICY =
      "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

  private final HttpServer server;
  private final ObjectMapper json;
  private final Supplier<StatusToken> token;
  private final String namespace;

  /**
   * Binds the port at once, and throws IOException if it is taken.
   *
   * @param token the token that readers on other nodes need for every page that is not {@link
   *     #open}
   * @param namespace that has the Secret with the token
   */
  public HttpPages(
      InetSocketAddress at,
      ExecutorService threads,
      ObjectMapper json,
      Supplier<StatusToken> token,
      String namespace)
      throws IOException {
    this.namespace = namespace;
    this.json = json;
    this.token = token;
    this.server = HttpServer.create(at, BACKLOG);
    server.setExecutor(threads);
    server.start();
  }

  InetSocketAddress address() {
    return server.getAddress();
  }

  /**
   * Adds a page that answers 200 while the condition is true, and otherwise 503. It needs no token,
   * because the kubelet reads it.
   */
  public HttpPages check(String path, BooleanSupplier good) {
    return open(path, () -> good.getAsBoolean() ? Optional.of("ok\n") : Optional.empty());
  }

  /** Adds a page that needs no token, for the node agents. Without a text it answers 503. */
  public HttpPages open(String path, Supplier<Optional<String>> page) {
    server.createContext(
        path,
        exchange -> {
          Optional<String> text = page.get();
          send(exchange, text.isPresent() ? 200 : 503, TEXT, text.orElse("not yet\n"));
        });
    return this;
  }

  public HttpPages text(String path, Supplier<String> page) {
    return guarded(path, exchange -> send(exchange, 200, TEXT, page.get()));
  }

  public HttpPages json(String path, Supplier<Object> page) {
    return guarded(path, exchange -> send(exchange, 200, JSON, pretty(page.get())));
  }

  /**
   * Adds a page that has two forms: text if the client accepts {@code text/plain} and not JSON, and
   * otherwise JSON. The page {@code /} is for people, who then need to know only address and port:
   * HTML for browsers, and text for all others.
   */
  public HttpPages report(
      String path, Supplier<Object> page, Supplier<String> text, Supplier<String> html) {
    guarded(
        path,
        exchange -> {
          if (wantsText(exchange)) {
            send(exchange, 200, TEXT, text.get());
          } else {
            send(exchange, 200, JSON, pretty(page.get()));
          }
        });
    return guarded(
        "/",
        exchange -> {
          if (!exchange.getRequestURI().getPath().equals("/")) {
            send(exchange, 404, TEXT, "not found\n");
          } else if (accepted(exchange).contains("text/html")) {
            exchange.getResponseHeaders().set("Content-Security-Policy", HTML_POLICY);
            send(exchange, 200, HTML, html.get());
          } else {
            send(exchange, 200, TEXT, text.get());
          }
        });
  }

  /**
   * Adds a page that needs the token. Clients on this node need none: they already have access to
   * the node, or permission for kubectl port-forward.
   */
  private HttpPages guarded(String path, HttpHandler page) {
    server.createContext(
        path,
        exchange -> {
          if (exchange.getRemoteAddress().getAddress().isLoopbackAddress()
              || token.get().accepts(exchange.getRequestHeaders().getFirst("Authorization"))) {
            page.handle(exchange);
          } else {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Bearer");
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"Mainstay\"");
            send(exchange, 401, TEXT, noToken());
          }
        });
    return this;
  }

  /** Says how to get the token, and the way without it. */
  private String noToken() {
    return """
    The token of Secret mainstay-status-token is needed: kubectl -n %2$s get secret \
    mainstay-status-token -o jsonpath='{.data.token}' | base64 -d

    curl sends it with -H 'Authorization: Bearer TOKEN'. In a browser, enter any user name, and the
    token as the password.

    While the API is down, nobody can read the Secret. On a control-plane node no token is needed:
    ssh -L %1$d:127.0.0.1:%1$d NODE, then open http://127.0.0.1:%1$d
    """
        .formatted(address().getPort(), namespace);
  }

  private static String accepted(HttpExchange exchange) {
    return String.join(",", exchange.getRequestHeaders().getOrDefault("Accept", List.of()));
  }

  private static boolean wantsText(HttpExchange exchange) {
    String accept = accepted(exchange);
    return accept.contains("text/plain") && !accept.contains(JSON);
  }

  private String pretty(Object page) throws IOException {
    return json.writerWithDefaultPrettyPrinter().writeValueAsString(page) + "\n";
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private static void send(HttpExchange exchange, int code, String type, String body)
      throws IOException {
    try (exchange) {
      if (!exchange.getRequestMethod().equals("GET")) {
        exchange.sendResponseHeaders(405, -1);
        return;
      }
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(code, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
