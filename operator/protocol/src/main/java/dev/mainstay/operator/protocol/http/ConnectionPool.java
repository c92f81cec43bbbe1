package dev.mainstay.operator.protocol.http;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client that keeps one connection open to each server. Safe for concurrent use.
 *
 * <p>The answers are small, and there are several each second. The JDK's client needs ten times the
 * CPU time for one, because several threads take part in each request.
 */
public final class ConnectionPool {
  /**
   * Most of our servers close a connection after five seconds without a request, HAProxy sooner.
   */
  private static final Duration KEPT = Duration.ofSeconds(5);

  private final LongSupplier nanos;
  private final AnswerLimit limit;
  private final @Nullable IpAddress source;
  private final Map<InetSocketAddress, Idle> idle = new ConcurrentHashMap<>();

  /** For the operator. {@code nanos}: monotonic nanoseconds. */
  public ConnectionPool(LongSupplier nanos) {
    this(nanos, AnswerLimit.LARGE);
  }

  public ConnectionPool(LongSupplier nanos, AnswerLimit limit) {
    this(nanos, limit, null);
  }

  /** {@code source}: own address of all connections; null leaves the choice to the kernel. */
  public ConnectionPool(LongSupplier nanos, AnswerLimit limit, @Nullable IpAddress source) {
    this.nanos = nanos;
    this.limit = limit;
    this.source = source;
  }

  /** A connection that waits for the next request. */
  private record Idle(HttpConnection connection, long since) {}

  /**
   * Requests a page, and returns its content. Empty if no complete answer with status 200 arrives
   * in time.
   *
   * @param headers each with a line end
   */
  public Optional<String> page(
      InetSocketAddress server, String path, String headers, Duration patience) {
    return answer(server, path, headers, patience)
        .filter(complete -> complete.status() == 200)
        .map(HttpConnection.Answer::body);
  }

  /** Like {@link #page}, but returns an answer with any status. */
  public Optional<HttpConnection.Answer> answer(
      InetSocketAddress server, String path, String headers, Duration patience) {
    String request =
        "GET " + path + " HTTP/1.1\r\nHost: " + host(server) + "\r\n" + headers + "\r\n";
    long end = nanos.getAsLong() + patience.toNanos();
    closeUnused();
    Idle kept = idle.remove(server);
    Optional<HttpConnection.Answer> answer =
        kept == null ? Optional.empty() : ask(server, kept.connection(), request, end);
    // The server may have restarted since the last request. Then a new connection works.
    return answer.or(() -> opened(server, end).flatMap(fresh -> ask(server, fresh, request, end)));
  }

  private static String host(InetSocketAddress server) {
    String host = server.getHostString();
    return host.contains(":") ? "[" + host + "]" : host;
  }

  private Optional<HttpConnection> opened(InetSocketAddress server, long end) {
    try {
      return Optional.of(new HttpConnection(server, source, nanos, end));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Keeps the connection for the next request if it works, and otherwise closes it. */
  private Optional<HttpConnection.Answer> ask(
      InetSocketAddress server, HttpConnection connection, String request, long end) {
    try {
      HttpConnection.Answer answer = connection.ask(request, limit, end);
      Idle other = idle.put(server, new Idle(connection, nanos.getAsLong()));
      if (other != null) {
        other.connection().close();
      }
      return Optional.of(answer);
    } catch (IOException e) {
      connection.close();
      return Optional.empty();
    }
  }

  private void closeUnused() {
    long now = nanos.getAsLong();
    idle.forEach(
        (server, kept) -> {
          if (now - kept.since() > KEPT.toNanos() && idle.remove(server, kept)) {
            kept.connection().close();
          }
        });
  }
}
