package dev.mainstay.operator.etcd.client;

import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Reads the port that etcd opens for {@code --listen-metrics-urls}. kubeadm, k3s and RKE2 open it
 * on loopback only, so each replica reads it there for the others. It does so when it is asked, and
 * keeps nothing: a page is never older than its request. Thread-safe.
 */
public final class MetricsPort implements MetricsDetour, AutoCloseable {
  /** Where a replica serves {@link #excerpt}. */
  public static final String PATH = "/etcd-metrics";

  public static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final int metricsPort;
  private final int pagePort;
  private final Supplier<String> token;
  private final MetricsClient http;
  private final Duration timeout;
  private boolean opened;

  /**
   * Opens nothing before it is asked.
   *
   * @param metricsPort of etcd on every machine
   * @param pagePort of the replicas' pages
   * @param token that the replicas ask for
   * @param timeout for one page
   */
  public MetricsPort(
      int metricsPort, int pagePort, Supplier<String> token, Executor threads, Duration timeout) {
    this.timeout = timeout;
    this.metricsPort = metricsPort;
    this.pagePort = pagePort;
    this.token = token;
    this.http = new MetricsClient(threads);
  }

  /**
   * The lines that Mainstay needs from the page of the member on this node. If there is no page, a
   * comment says why.
   */
  public String excerpt() {
    var problems = new StringBuilder();
    for (String loopback : Urls.LOOPBACK) {
      HttpRequest request = request(loopback, metricsPort, "/metrics").build();
      var lines = new StringBuilder();
      try {
        var _ =
            client().read(request, timeout, new MetricsParser(l -> lines.append(l).append('\n')));
        return lines.toString();
      } catch (EtcdCallException e) {
        problems.append("# %s: %s\n".formatted(request.uri(), e.getMessage()));
      }
    }
    return problems.toString();
  }

  /** Asks the replica on the member's node, and then the member's own address. */
  @Override
  public MemberMetrics read(long member, String host, Optional<String> node)
      throws EtcdCallException {
    List<HttpRequest.Builder> ways = new ArrayList<>();
    node.map(address -> request(address, pagePort, PATH))
        .ifPresent(replica -> ways.add(replica.header("Authorization", "Bearer " + token.get())));
    ways.add(request(host, metricsPort, "/metrics"));
    List<String> problems = new ArrayList<>();
    for (HttpRequest.Builder way : ways) {
      HttpRequest request = way.build();
      try {
        MemberMetrics page = client().read(request, timeout, new MetricsParser());
        if (page.memberId() == member) {
          return page;
        }
        problems.add(request.uri() + ": the metrics belong to another member");
      } catch (EtcdCallException e) {
        problems.add(request.uri() + ": " + e.getMessage());
      }
    }
    throw new EtcdCallException(Failure.UNREACHABLE, String.join("; ", problems), null);
  }

  private static HttpRequest.Builder request(String host, int port, String path) {
    URI server =
        Urls.of("http", host, port)
            .orElseThrow(() -> new IllegalArgumentException("not a host: " + host));
    return HttpRequest.newBuilder(server.resolve(path));
  }

  /** An HTTP client has a thread of its own, and most clusters never need this one. */
  private synchronized MetricsClient client() {
    if (!opened) {
      opened = true;
      http.useNoCredentials();
    }
    return http;
  }

  @Override
  public synchronized void close() {
    opened = true; // so that a late read opens no client
    http.close();
  }
}
