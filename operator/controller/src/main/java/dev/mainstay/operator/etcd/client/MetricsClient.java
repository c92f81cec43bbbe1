package dev.mainstay.operator.etcd.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Reads pages of metrics over HTTP/1.1; from the client port with mutual TLS. Thread-safe. */
final class MetricsClient implements AutoCloseable {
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
    CompletableFuture<HttpResponse<MemberMetrics>> answer;
    try {
      answer = client.sendAsync(request, head -> new Page(head, parser));
    } catch (RejectedExecutionException e) {
      throw new EtcdCallException(Failure.UNREACHABLE, "the operator is stopping", e);
    }
    try {
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS).body();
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

  /**
   * Parses the body of a response while it arrives. A response that is not usable is cancelled at
   * once.
   */
  private static final class Page implements BodySubscriber<MemberMetrics> {
    /** Ten times the size of a busy member's page. */
    private static final int MAX_BYTES = 4 << 20;

    private static final String TOO_LARGE =
        "the metrics are more than " + (MAX_BYTES >> 20) + " MiB";

    private final int status;
    private final boolean compressed;
    private final ByteArrayOutputStream packed = new ByteArrayOutputStream();
    private final MetricsParser parser;
    private final CompletableFuture<MemberMetrics> result = new CompletableFuture<>();
    private @Nullable Subscription subscription;
    private long bytes;

    Page(ResponseInfo head, MetricsParser parser) {
      this.parser = parser;
      this.status = head.statusCode();
      this.compressed = head.headers().allValues("Content-Encoding").contains("gzip");
    }

    @Override
    public CompletionStage<MemberMetrics> getBody() {
      return result;
    }

    @Override
    public void onSubscribe(Subscription to) {
      subscription = to;
      if (status == 200) {
        to.request(1);
      } else {
        refuse(to, "/metrics returned HTTP status " + status);
      }
    }

    @Override
    public void onNext(List<ByteBuffer> items) {
      Subscription from = subscription;
      if (from == null || result.isDone()) {
        return;
      }
      for (ByteBuffer item : items) {
        bytes += item.remaining();
        if (bytes > MAX_BYTES) {
          refuse(from, TOO_LARGE);
          return;
        }
        byte[] piece = new byte[item.remaining()];
        item.get(piece);
        if (compressed) {
          packed.writeBytes(piece);
        } else {
          parser.accept(piece, 0, piece.length);
        }
      }
      from.request(1);
    }

    @Override
    public void onError(Throwable failed) {
      result.completeExceptionally(failed);
    }

    @Override
    public void onComplete() {
      try {
        if (compressed) {
          inflate();
        }
        result.complete(parser.end());
      } catch (IOException e) {
        result.completeExceptionally(e);
      }
    }

    private void inflate() throws IOException {
      try (var in = new GZIPInputStream(new ByteArrayInputStream(packed.toByteArray()))) {
        byte[] piece = new byte[8192];
        long total = 0;
        for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
          total += length;
          if (total > MAX_BYTES) {
            throw new IOException(TOO_LARGE);
          }
          parser.accept(piece, 0, length);
        }
      }
    }

    private void refuse(Subscription from, String why) {
      from.cancel();
      result.completeExceptionally(new IOException(why));
    }
  }
}
