package dev.mainstay.operator.etcd.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Reads pages of metrics over HTTP/1.1; from the client port with mutual TLS. Thread-safe. */
final class MetricsClient implements AutoCloseable {
  /** Ten times the size of a busy member's page. */
  private static final int MAX_BYTES = 4 << 20;

  private final Executor threads;
  private volatile @Nullable HttpClient http;

  MetricsClient(Executor threads) {
    this.threads = threads;
  }

  /** Uses these credentials from now on. Requests with the old ones are cancelled. */
  void use(SSLContext tls) {
    open(HttpClient.newBuilder().sslContext(tls));
  }

  /** For plain HTTP. */
  void useNoCredentials() {
    open(HttpClient.newBuilder());
  }

  private synchronized void open(HttpClient.Builder builder) {
    close();
    http =
        builder
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .executor(threads)
            .build();
  }

  /** {@code timeout} covers everything from the connection to the last byte. */
  MemberMetrics read(URI clientUrl, Duration timeout) throws EtcdCallException {
    // To decrypt a whole page takes several times the CPU time of inflating it.
    HttpRequest request =
        HttpRequest.newBuilder(clientUrl.resolve("/metrics"))
            .header("Accept-Encoding", "gzip")
            .build();
    return read(request, timeout, new MetricsParser());
  }

  MemberMetrics read(HttpRequest request, Duration timeout, MetricsParser parser)
      throws EtcdCallException {
    HttpClient client = http;
    if (client == null) {
      throw new EtcdCallException(Failure.CREDENTIALS_MISSING, "no credentials", null);
    }
    CompletableFuture<HttpResponse<byte[]>> answer;
    try {
      answer = client.sendAsync(request, MetricsClient::body);
    } catch (RejectedExecutionException e) {
      throw new EtcdCallException(Failure.UNREACHABLE, "the operator is stopping", e);
    }
    try {
      return parse(answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS), parser);
    } catch (TimeoutException e) {
      answer.cancel(true);
      throw new EtcdCallException(Failure.TIMEOUT, "the metrics request timed out", e);
    } catch (ExecutionException e) {
      String why = e.getCause() == null ? e.toString() : e.getCause().toString();
      throw new EtcdCallException(Failure.UNREACHABLE, why, e);
    } catch (InterruptedException e) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
      throw new EtcdCallException(Failure.UNREACHABLE, "interrupted", e);
    }
  }

  @Override
  public synchronized void close() {
    HttpClient client = http;
    http = null;
    if (client != null) {
      client.shutdownNow();
    }
  }

  /** A response that is not usable is cancelled at once. */
  private static BodySubscriber<byte[]> body(ResponseInfo head) {
    if (head.statusCode() != 200) {
      throw new IllegalStateException("/metrics returned HTTP status " + head.statusCode());
    }
    return BodySubscribers.limiting(BodySubscribers.ofByteArray(), MAX_BYTES);
  }

  private static MemberMetrics parse(HttpResponse<byte[]> response, MetricsParser parser)
      throws EtcdCallException {
    InputStream sent = new ByteArrayInputStream(response.body());
    boolean compressed = response.headers().allValues("Content-Encoding").contains("gzip");
    try (var in = compressed ? new GZIPInputStream(sent) : sent) {
      byte[] piece = new byte[8192];
      long total = 0;
      for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
        total += length;
        if (total > MAX_BYTES) {
          throw new IOException("the metrics are more than " + (MAX_BYTES >> 20) + " MiB");
        }
        parser.accept(piece, 0, length);
      }
      return parser.end();
    } catch (IOException e) {
      throw new EtcdCallException(Failure.UNREACHABLE, e.toString(), e);
    }
  }
}
