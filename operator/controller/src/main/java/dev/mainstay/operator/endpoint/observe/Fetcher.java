package dev.mainstay.operator.endpoint.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.protocol.http.ConnectionPool;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReportReader;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Reads pages from nodes and other replicas, bounded in time and size. Safe for concurrent use. */
public final class Fetcher {
  public static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ObjectMapper json;
  private final Supplier<String> token;
  private final ConnectionPool connections;
  private final Duration timeout;

  /**
   * Creates a fetcher.
   *
   * @param token that servers require; empty text while this replica has none
   * @param nanos monotonic nanoseconds
   */
  public Fetcher(ObjectMapper json, Supplier<String> token, LongSupplier nanos, Duration timeout) {
    this.timeout = timeout;
    this.json = json;
    this.token = token;
    this.connections = new ConnectionPool(nanos);
  }

  /** The report of a node's agent; empty if it gives none. */
  Optional<NodeReport.Answer> report(IpAddress node, int port) {
    return text(node, port, "/status").flatMap(new NodeReportReader(json)::read);
  }

  /** The object that a page contains as JSON; empty if it cannot be parsed. */
  <T> Optional<T> parsed(String text, Class<T> type) {
    try {
      return Optional.ofNullable(json.readValue(text, type)); // null for the text "null"
    } catch (JsonProcessingException e) {
      return Optional.empty(); // the callers treat this as no answer
    }
  }

  /**
   * The page {@code http://host:port/path}; empty if no complete answer with status 200 arrives in
   * time.
   */
  public Optional<String> text(IpAddress host, int port, String path) {
    String secret = token.get();
    if (secret.indexOf('\n') >= 0 || secret.indexOf('\r') >= 0) {
      throw new IllegalArgumentException("the status token has more than one line");
    }
    return connections.page(
        host.socket(port), path, "Authorization: Bearer " + secret + "\r\n", timeout);
  }
}
