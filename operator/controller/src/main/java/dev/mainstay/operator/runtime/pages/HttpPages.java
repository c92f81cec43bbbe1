package dev.mainstay.operator.runtime.pages;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.protocol.http.Page;
import dev.mainstay.operator.protocol.http.PageServer;
import dev.mainstay.operator.protocol.http.Pages;
import dev.mainstay.operator.protocol.http.Request;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.token.StatusToken;
import dev.mainstay.operator.web.HtmlPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP pages of one replica. They show what the probes hold in memory. So they also answer
 * while no API server does, which is when they are needed most.
 */
public final class HttpPages implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpPages.class);

  /**
   * Connections from 127.0.0.1, which no other machine can take. The kubelet shares that address
   * with the node's agents and users. The heap has room for all of them.
   */
  private static final int LOCAL_CONNECTIONS = 1200;

  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String HTML = "text/html; charset=utf-8";

  private static final String ASK_FOR_TOKEN =
      "WWW-Authenticate: Bearer\r\nWWW-Authenticate: Basic realm=\"Mainstay\"\r\n";
  private static final String WRONG_TOKEN =
      "Wrong password or token. The token changes every 30 days.\n\n";
  private static final Page NOT_FOUND = plain(404, "not found\n");

  /** The first path with which a request begins is the longest. */
  private final Map<String, Pages> paths = new ConcurrentSkipListMap<>(Comparator.reverseOrder());

  private final PageServer server;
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
      InetSocketAddress at, ObjectMapper json, Supplier<StatusToken> token, String namespace)
      throws IOException {
    this.namespace = namespace;
    this.json = json;
    this.token = token;
    this.server =
        new PageServer(
            at,
            this::answer,
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            LOCAL_CONNECTIONS);
    Thread.ofPlatform().name("pages").daemon().start(server::run);
  }

  int port() {
    return server.port();
  }

  private Page answer(Request request, IpAddress source) {
    if (!request.method().equals("GET")) {
      return new Page(405, TEXT, "Allow: GET\r\n", "");
    }
    try {
      return paths.entrySet().stream()
          .filter(path -> request.path().startsWith(path.getKey()))
          .findFirst()
          .map(path -> path.getValue().answer(request, source))
          .orElse(NOT_FOUND);
    } catch (RuntimeException e) {
      LOG.atWarn().addKeyValue("error", RootCause.of(e)).log("cannot answer an HTTP request");
      return plain(500, "this page has failed; the replica's log has the cause\n");
    }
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
    paths.put(
        path, (_, _) -> page.get().map(text -> plain(200, text)).orElse(plain(503, "not yet\n")));
    return this;
  }

  public HttpPages text(String path, Supplier<String> page) {
    return guarded(path, _ -> plain(200, page.get()));
  }

  public HttpPages json(String path, Supplier<Object> page) {
    return guarded(path, _ -> pretty(page.get()));
  }

  /**
   * Adds a page that has two forms: text if the client accepts {@code text/plain} and not JSON, and
   * otherwise JSON. The page {@code /} is for people, who then need to know only address and port:
   * HTML for browsers, and text for all others.
   */
  public HttpPages report(
      String path, Supplier<Object> page, Supplier<String> text, Supplier<String> html) {
    guarded(path, request -> wantsText(request) ? plain(200, text.get()) : pretty(page.get()));
    return guarded(
        "/",
        request -> {
          if (!request.path().equals("/")) {
            return NOT_FOUND;
          }
          return request.accept().contains("text/html")
              ? new Page(
                  200,
                  HTML,
                  "Content-Security-Policy: " + HtmlPage.POLICY + "\r\nCache-Control: no-store\r\n",
                  html.get())
              : plain(200, text.get());
        });
  }

  /**
   * Adds a page that needs the token. Clients on this node need none: they already have access to
   * the node, or permission for kubectl port-forward.
   */
  private HttpPages guarded(String path, Function<Request, Page> page) {
    paths.put(
        path,
        (request, source) ->
            source.inet().isLoopbackAddress() || token.get().accepts(request.authorization())
                ? page.apply(request)
                : new Page(
                    401,
                    TEXT,
                    ASK_FOR_TOKEN,
                    (request.authorization().isEmpty() ? "" : WRONG_TOKEN) + noToken()));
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
        .formatted(port(), namespace);
  }

  private static boolean wantsText(Request request) {
    return request.accept().contains("text/plain") && !request.accept().contains(JSON);
  }

  private static Page plain(int code, String text) {
    return new Page(code, TEXT, "", text);
  }

  private Page pretty(Object page) {
    try {
      return new Page(
          200, JSON, "", json.writerWithDefaultPrettyPrinter().writeValueAsString(page) + "\n");
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
